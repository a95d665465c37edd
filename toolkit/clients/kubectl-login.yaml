# A user of kubectl whose token is in a variable, so that it is in no file and no argument. See kubectl-login.ts.
apiVersion: v1
kind: Config
users:
  - name: strongroom-kept-token
    user:
      exec:
        apiVersion: client.authentication.k8s.io/v1beta1
        command: node
        args: [--print, process.env.STRONGROOM_KUBECTL_CREDENTIAL]
