# Written by `npm start` from the waivers of Strongroom and of strongroom.config.ts: change yours there.
# CKV_AWS_18 (Strongroom): S3 cannot log to a bucket with a KMS key (SR-S3-02). CloudTrail records the use of the key.
# CKV_AWS_144 (Strongroom): Snapshots are copied where seal.recoveryRegion is set. State files are of no use in another region.
# CKV2_AWS_57 (Strongroom): The only secrets are recovery shares. Their holders rotate them: strongroom recovery rotate.
# CKV_K8S_49 (Strongroom): Gatekeeper's role has a wildcard for resources of Gatekeeper's own API groups. Their names follow from its rules.
framework:
  - terraform_json
compact: true
quiet: true
skip-download: true
skip-check:
  - CKV_AWS_18
  - CKV_AWS_144
  - CKV2_AWS_57
  - CKV_K8S_49
