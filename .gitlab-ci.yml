# Written by `npx strongroom check --write`. To maintain it yourself, delete this line and change `pipelines` in strongroom.config.ts.
# Checks, plans and applies all environments. Runners have the IAM roles of the jobs: see docs/pipelines.md of Strongroom.
workflow:
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH

stages: [check, plan, report, apply]

default:
  image: node:20.20.2-trixie
  before_script:
    - apt-get update -qq && apt-get install -qq --yes --no-install-recommends awscli golang-go kubectl python3-venv unzip
    - from=https://releases.hashicorp.com/terraform/1.11.4 zip=terraform_1.11.4_linux_amd64.zip
    - curl --fail --silent --show-error --remote-name "$from/$zip"
    - curl --fail --silent --show-error "$from/terraform_1.11.4_SHA256SUMS" | sha256sum --check --ignore-missing
    - unzip -q -d /usr/local/bin "$zip" terraform && rm "$zip"
    - npm ci --ignore-scripts

test:
  stage: check
  rules: &changes
    - if: $CI_PIPELINE_SOURCE != "schedule"
  script:
    - npx strongroom check

scan:
  stage: check
  rules: *changes
  script:
    - GOBIN=/usr/local/bin GOEXPERIMENT=jsonv2 go install github.com/aquasecurity/trivy/cmd/trivy@v0.74.0
    - npx strongroom synth
    - npx strongroom scan

# Runs the code of merge requests, so its runners can read only.
plan:
  stage: plan
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event" || $CI_PIPELINE_SOURCE == "schedule"
  # Merge requests get their plan without waiting for the scans.
  needs: []
  variables:
    GIT_DEPTH: 0
  tags: [strongroom-plan-$ENVIRONMENT]
  parallel: &environments
    matrix:
      - ENVIRONMENT: ['dev', 'staging', 'prod', 'dr']
  script:
    - mkdir reviews
    - base=$CI_MERGE_REQUEST_DIFF_BASE_SHA
    # The exit code 2 means that there are changes.
    - npx strongroom ci login "$ENVIRONMENT" plan -- strongroom plan "$ENVIRONMENT" $STACKS ${base:+--since "$base"} --json > "reviews/$ENVIRONMENT.json" || [ $? = 2 ]
  artifacts:
    when: always
    paths: [reviews]
    expire_in: 1 week

comment:
  stage: report
  needs: [plan]
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
      when: always
  script:
    - npx strongroom ci comment reviews

drift:
  stage: report
  needs: [plan]
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
      when: always
  script:
    - npx strongroom ci issue reviews

# Plans what was merged. Plans can contain secrets, so only protected runners can save them.
save:
  stage: plan
  tags: [strongroom-apply-$ENVIRONMENT]
  rules:
    - if: $CI_PIPELINE_SOURCE != "schedule" && $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
  parallel: *environments
  script:
    - mkdir reviews
    - npx strongroom ci login "$ENVIRONMENT" apply -- strongroom plan "$ENVIRONMENT" $STACKS --save --json > "reviews/$ENVIRONMENT.json" || [ $? = 2 ]
    # Whoever starts the apply reads this summary first.
    - npx strongroom ci summary reviews
  artifacts:
    paths: [reviews]
    expire_in: 1 week

# Applies the saved plans. Protected environments and protected runners decide who can start it. GitLab runs one job of an environment at a time.
apply:
  stage: apply
  tags: [strongroom-apply-$ENVIRONMENT]
  rules:
    - if: $CI_PIPELINE_SOURCE != "schedule" && $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
      when: manual
  parallel: *environments
  environment: $ENVIRONMENT
  resource_group: $ENVIRONMENT
  interruptible: false
  timeout: 4h
  script:
    - digest=$(node -p 'JSON.parse(fs.readFileSync(0)).saved[process.env.ENVIRONMENT]' < "reviews/$ENVIRONMENT.json")
    - npx strongroom ci login "$ENVIRONMENT" apply -- strongroom apply "$ENVIRONMENT" $STACKS --saved --digest "$digest" --yes ${APPROVE:+--approve $APPROVE}
    # A runner that applies only some stacks does not reach the cluster.
    - test -n "$STACKS" || npx strongroom ci login "$ENVIRONMENT" apply -- strongroom verify "$ENVIRONMENT"
