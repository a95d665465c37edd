#!/bin/sh
# Installs what a region on one machine needs (docs/guides/region.md) on Debian 13. Run it as root. It can be repeated.
set -eu
cd "$(dirname "$0")/.."
cache=${XDG_CACHE_HOME:-$HOME/.cache}/strongroom
export DEBIAN_FRONTEND=noninteractive

apt-get update
apt-get install --yes --no-install-recommends awscli conntrack containerd containernetworking-plugins dnsmasq-base \
  dumb-init iproute2 iptables openssl postgresql python3-venv redis-server runc

# Go downloads the version that each go.mod in region/pins names.
apt-get install --yes --no-install-recommends ca-certificates curl golang-go unzip

install_release() {
  archive=$1_$2_linux_$(dpkg --print-architecture).zip from=https://releases.hashicorp.com/$1/$2 work=$(mktemp -d)
  curl --fail --silent --show-error --output "$work/$archive" "$from/$archive"
  curl --fail --silent --show-error "$from/$1_$2_SHA256SUMS" | (cd "$work" && sha256sum --check --ignore-missing)
  unzip -o -d /usr/local/bin "$work/$archive" "$1"
  rm -r "$work"
}
for program in terraform vault; do install_release $program "$(sed -n "s/^$program=//p" .ci/programs.txt | head -n 1)"; done

npm ci
npm start
for stack in platform vault; do
  terraform -chdir="cdktf.out/stacks/local-$stack" providers mirror "$cache/providers"
done

mkdir -p "$cache/charts"
# The end-to-end run needs more charts than `local` has.
npx strongroom list charts dev |
  xargs -L1 go run helm.sh/helm/v3/cmd/helm@v3.22.2 pull --destination "$cache/charts"

npm run images
