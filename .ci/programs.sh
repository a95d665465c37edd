# shellcheck shell=bash
# Source this file from the root of a clone, after `npm ci`. It installs the programs of programs.txt with micromamba, puts them on PATH,
# and sets STRONGROOM_PROVIDER_MIRROR. Without micromamba, it changes nothing, and the tests use what is on PATH.

# Installs one section of the list, unless the cache has it. Prints its folder. Arguments: the section, and optionally another cache.
strongroom_install() {
  local packages prefix
  mapfile -t packages < <(sed -n "/^\[$1\]/,/^$/p" .ci/programs.txt | grep '=')
  prefix="${2:-${XDG_CACHE_HOME:-$HOME/.cache}}/strongroom/programs-$1-$(cksum <<<"${packages[*]}" | cut -d' ' -f1)"
  if [ ! -e "$prefix/complete" ]; then
    rm -rf "$prefix"
    micromamba create --quiet --yes --prefix "$prefix" --override-channels --channel conda-forge "${packages[@]}" >&2 || return
    touch "$prefix/complete"
  fi
  echo "$prefix"
}

strongroom_programs() {
  local current previous postgres folder="$PWD/.strongroom/programs" program
  current=$(strongroom_install current) && previous=$(strongroom_install previous) || return
  # Root runs PostgreSQL as another user, who cannot enter root's home.
  postgres=$(strongroom_install postgres "$([ "$(id -u)" != 0 ] || echo /var/cache)") || return
  rm -rf "$folder"
  mkdir -p "$folder/bin"
  # Only these: the packages also bring their own OpenSSL and other tools that must not hide those of the machine.
  for program in "$current"/bin/{actionlint,helm,kube*,redis-*,terraform,tofu,trivy,vault}; do ln -s "$program" "$folder/bin"; done
  ln -s "$previous/bin/vault" "$folder/bin/vault-previous"
  ln -s "$postgres/bin/postgres" "$folder/bin/postgres-17"
  node -r tsx/cjs -e 'const [folder, ...sources] = process.argv.slice(1);
    for (const source of sources) require("./region/providers").providerMirror(source, folder)' \
    "$folder" "$current/plugins" "$previous/plugins" || return
  # OpenTofu looks for the same providers under the name of its own registry.
  cp -r "$folder"/mirror/registry.{terraform.io,opentofu.org}
  export PATH="$folder/bin:$PATH" STRONGROOM_PROVIDER_MIRROR="$folder/mirror"
}

if command -v micromamba >/dev/null; then
  strongroom_programs
else
  echo 'micromamba is not on PATH, so no program is installed.' >&2
fi
