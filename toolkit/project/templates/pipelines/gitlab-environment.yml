
plan __NAME__:
  extends: .plan
  variables: { ENVIRONMENT: '__NAME__' }
  tags: [strongroom-plan-__NAME__]
  rules:
    - &without-__NAME__
      if: $STRONGROOM_ENVIRONMENTS && $STRONGROOM_ENVIRONMENTS !~ /(^|[\s,])__NAME__([\s,]|$)/
      when: never
    - if: *planned

save __NAME__:
  extends: .save
#if saveRole
  variables: { ENVIRONMENT: '__NAME__', LOGIN: save }
  tags: [strongroom-save-__NAME__]
  rules:
    - *without-__NAME__
    - if: *merged
#end
#if noSaveRole
  # This environment has no role that only saves plans. The job needs the role that applies, and so it needs an approval too.
  variables: { ENVIRONMENT: '__NAME__', LOGIN: apply }
  tags: [strongroom-apply-__NAME__]
  environment: { name: '__NAME__', action: prepare }
  rules:
    - *without-__NAME__
    - { if: *merged, when: manual, allow_failure: false }
#end

apply __NAME__:
  extends: .apply
  variables: { ENVIRONMENT: '__NAME__' }
  tags: [strongroom-apply-__NAME__]
  environment: '__NAME__'
  resource_group: '__NAME__'
  needs: __NEEDS__
  rules:
    - *without-__NAME__
    - { if: *merged, when: manual, allow_failure: false }
