# Checks, plans and applies all environments. Runners have the IAM roles of the jobs: see docs/guides/pipelines.md of Strongroom.
workflow:
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH

stages: [check, plan, report, apply]

variables:
  GIT_DEPTH: 0

default:
  image: node:20.20.2-trixie
  before_script:
    # GitLab checks out the source branch. If that is behind, its plan would undo newer work, so jobs use the result of the merge.
    - |
      base=
      if [ -n "$CI_MERGE_REQUEST_IID" ] && [ "$CI_JOB_STAGE" != report ]; then
        git fetch --quiet origin "$CI_MERGE_REQUEST_TARGET_BRANCH_NAME"
        base=$(git rev-parse FETCH_HEAD)
        git -c user.name=pipeline -c user.email=pipeline@example.invalid merge --quiet --no-edit "$base"
      fi
    - apt-get update -qq && apt-get install -qq --yes --no-install-recommends awscli golang-go kubectl python3-venv unzip
    - |
      if [ "$TERRAFORM_BINARY_NAME" = tofu ]; then
        program=tofu release=tofu___TOFU__ from=https://github.com/opentofu/opentofu/releases/download/v__TOFU__
      else
        program=terraform release=terraform___TERRAFORM__ from=https://releases.hashicorp.com/terraform/__TERRAFORM__
      fi
      zip=${release}_linux_$(dpkg --print-architecture).zip
    - curl --fail --silent --show-error --location --remote-name "$from/$zip"
    - curl --fail --silent --show-error --location "$from/${release}_SHA256SUMS" | sha256sum --check --ignore-missing
    - unzip -q -d /usr/local/bin "$zip" "$program" && rm "$zip"
    - npm ci --ignore-scripts

test:
  stage: check
  rules: &changes
    - if: $CI_PIPELINE_SOURCE != "schedule"
  script:
    - npx strongroom check
#if ownTests
    - npm test --if-present
#end

scan:
  stage: check
  rules: *changes
  script:
    - &trivy GOBIN=/usr/local/bin __INSTALL_TRIVY__
    - npx strongroom synth
    # Of the images, only those that a merge request adds.
    - npx strongroom scan --since "${base:-HEAD}"

# Applies the change to a throw-away Vault, without credentials. It starts none if nothing inside Vault has changed.
rehearse:
  stage: check
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  script:
    - npx strongroom dev --base "$base"

# Scans all images, and keeps one issue about their vulnerabilities. It blocks no change.
vulnerabilities:
  stage: report
  needs: []
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  script:
    - *trivy
    - npx strongroom synth
    - npx strongroom ci vulnerabilities
#if deploys

comment:
  stage: report
  needs: &plans __PLANS__
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
      when: always
  script:
    - mkdir -p reviews
    - npx strongroom ci comment reviews
    - npx strongroom ci summary reviews

drift:
  stage: report
  needs: *plans
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
      when: always
  script:
    - mkdir -p reviews
    - npx strongroom ci issue reviews
    - npx strongroom ci summary reviews

.conditions:
  rules:
    - if: &planned $CI_PIPELINE_SOURCE == "merge_request_event" || $CI_PIPELINE_SOURCE == "schedule"
    - if: &merged $CI_PIPELINE_SOURCE != "schedule" && $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH

# Runs the code of merge requests, so its runners can read only.
.plan:
  stage: plan
  # Merge requests get their plan without waiting for the scans.
  needs: []
  script:
    - mkdir -p reviews
    # A merge request plans the stacks that it affects, and the schedule plans all. The exit code 2 means that there are changes.
    - npx strongroom ci login "$ENVIRONMENT" plan -- strongroom plan "$ENVIRONMENT" $STACKS ${base:+--since "$base" --affected} --json > "reviews/$ENVIRONMENT.json" || [ $? = 2 ]
  artifacts:
    when: always
    paths: [reviews]
    expire_in: 1 week

# Plans what was merged. Plans can contain secrets, so only protected runners can save them.
.save:
  stage: plan
  needs: [test, scan]
  script:
    - mkdir -p reviews
    # A merge plans the stacks that it affects. Start a pipeline by hand to plan all, and so to undo drift.
    - if [ "$CI_PIPELINE_SOURCE" = push ]; then affected=--affected; else affected=; fi
    - npx strongroom ci login "$ENVIRONMENT" "$LOGIN" -- strongroom plan "$ENVIRONMENT" $STACKS $affected --save --json > "reviews/$ENVIRONMENT.json" || [ $? = 2 ]
    # Whoever starts the apply reads this summary first.
    - STRONGROOM_ENVIRONMENTS=$ENVIRONMENT npx strongroom ci summary reviews
  artifacts:
    paths: [reviews]
    expire_in: 1 week

# Applies the saved plans. Protected environments and protected runners decide who can start it. GitLab runs one job of an environment at a time.
.apply:
  stage: apply
  interruptible: false
  timeout: 4h
  script:
    - digest=$(node -p 'JSON.parse(fs.readFileSync(0)).saved[process.env.ENVIRONMENT]' < "reviews/$ENVIRONMENT.json")
    - npx strongroom ci login "$ENVIRONMENT" apply -- strongroom apply "$ENVIRONMENT" $STACKS --saved --digest "$digest" --yes ${APPROVE:+--approve $APPROVE}
    # A runner that applies only some stacks does not reach the cluster.
    - test -n "$STACKS" || npx strongroom ci login "$ENVIRONMENT" apply -- strongroom verify "$ENVIRONMENT"
#end
