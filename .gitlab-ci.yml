# Written by `npx strongroom check --write`. To maintain it yourself, delete this line and change `pipelines` in strongroom.config.ts.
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
        program=tofu release=tofu_1.11.5 from=https://github.com/opentofu/opentofu/releases/download/v1.11.5
      else
        program=terraform release=terraform_1.15.5 from=https://releases.hashicorp.com/terraform/1.15.5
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

scan:
  stage: check
  rules: *changes
  script:
    - &trivy GOBIN=/usr/local/bin GOEXPERIMENT=jsonv2 GOTOOLCHAIN=local "$(GOTOOLCHAIN=go1.26.12 go env GOROOT)/bin/go" install github.com/aquasecurity/trivy/cmd/trivy@v0.74.0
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

comment:
  stage: report
  needs: &plans [{ job: plan dev, optional: true }, { job: plan staging, optional: true }, { job: plan prod, optional: true }, { job: plan dr, optional: true }]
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

plan dev:
  extends: .plan
  variables: { ENVIRONMENT: 'dev' }
  tags: [strongroom-plan-dev]
  rules:
    - &without-dev
      if: $STRONGROOM_ENVIRONMENTS && $STRONGROOM_ENVIRONMENTS !~ /(^|[\s,])dev([\s,]|$)/
      when: never
    - if: *planned

save dev:
  extends: .save
  # This environment has no role that only saves plans. The job needs the role that applies, and so it needs an approval too.
  variables: { ENVIRONMENT: 'dev', LOGIN: apply }
  tags: [strongroom-apply-dev]
  environment: { name: 'dev', action: prepare }
  rules:
    - *without-dev
    - { if: *merged, when: manual, allow_failure: false }

apply dev:
  extends: .apply
  variables: { ENVIRONMENT: 'dev' }
  tags: [strongroom-apply-dev]
  environment: 'dev'
  resource_group: 'dev'
  needs: [save dev]
  rules:
    - *without-dev
    - { if: *merged, when: manual, allow_failure: false }

plan staging:
  extends: .plan
  variables: { ENVIRONMENT: 'staging' }
  tags: [strongroom-plan-staging]
  rules:
    - &without-staging
      if: $STRONGROOM_ENVIRONMENTS && $STRONGROOM_ENVIRONMENTS !~ /(^|[\s,])staging([\s,]|$)/
      when: never
    - if: *planned

save staging:
  extends: .save
  # This environment has no role that only saves plans. The job needs the role that applies, and so it needs an approval too.
  variables: { ENVIRONMENT: 'staging', LOGIN: apply }
  tags: [strongroom-apply-staging]
  environment: { name: 'staging', action: prepare }
  rules:
    - *without-staging
    - { if: *merged, when: manual, allow_failure: false }

apply staging:
  extends: .apply
  variables: { ENVIRONMENT: 'staging' }
  tags: [strongroom-apply-staging]
  environment: 'staging'
  resource_group: 'staging'
  needs: [save staging, { job: apply dev, optional: true }]
  rules:
    - *without-staging
    - { if: *merged, when: manual, allow_failure: false }

plan prod:
  extends: .plan
  variables: { ENVIRONMENT: 'prod' }
  tags: [strongroom-plan-prod]
  rules:
    - &without-prod
      if: $STRONGROOM_ENVIRONMENTS && $STRONGROOM_ENVIRONMENTS !~ /(^|[\s,])prod([\s,]|$)/
      when: never
    - if: *planned

save prod:
  extends: .save
  # This environment has no role that only saves plans. The job needs the role that applies, and so it needs an approval too.
  variables: { ENVIRONMENT: 'prod', LOGIN: apply }
  tags: [strongroom-apply-prod]
  environment: { name: 'prod', action: prepare }
  rules:
    - *without-prod
    - { if: *merged, when: manual, allow_failure: false }

apply prod:
  extends: .apply
  variables: { ENVIRONMENT: 'prod' }
  tags: [strongroom-apply-prod]
  environment: 'prod'
  resource_group: 'prod'
  needs: [save prod, { job: apply dev, optional: true }, { job: apply staging, optional: true }]
  rules:
    - *without-prod
    - { if: *merged, when: manual, allow_failure: false }

plan dr:
  extends: .plan
  variables: { ENVIRONMENT: 'dr' }
  tags: [strongroom-plan-dr]
  rules:
    - &without-dr
      if: $STRONGROOM_ENVIRONMENTS && $STRONGROOM_ENVIRONMENTS !~ /(^|[\s,])dr([\s,]|$)/
      when: never
    - if: *planned

save dr:
  extends: .save
  # This environment has no role that only saves plans. The job needs the role that applies, and so it needs an approval too.
  variables: { ENVIRONMENT: 'dr', LOGIN: apply }
  tags: [strongroom-apply-dr]
  environment: { name: 'dr', action: prepare }
  rules:
    - *without-dr
    - { if: *merged, when: manual, allow_failure: false }

apply dr:
  extends: .apply
  variables: { ENVIRONMENT: 'dr' }
  tags: [strongroom-apply-dr]
  environment: 'dr'
  resource_group: 'dr'
  needs: [save dr, { job: apply dev, optional: true }, { job: apply staging, optional: true }, { job: apply prod, optional: true }]
  rules:
    - *without-dr
    - { if: *merged, when: manual, allow_failure: false }
