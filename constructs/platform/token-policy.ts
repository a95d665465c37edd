import { byWorkload, policy, rules } from './admission-policy';

/**
 * Refuses service accounts to create a Secret that Kubernetes fills with the token of another one. cert-manager and the External Secrets
 * Operator can create Secrets everywhere, and could otherwise act as anyone.
 */
export const tokenPolicy = policy('service-account-tokens', {
  spec: {
    matchConstraints: rules(['CREATE'], 'secrets'),
    matchConditions: [byWorkload],
    validations: [
      {
        expression: "object.?type.orValue('') != 'kubernetes.io/service-account-token'",
        message: 'Service accounts cannot create tokens that never expire. Use a projected volume.',
      },
    ],
  },
});
