# shellcheck shell=sh disable=SC2154
# Gives the commands that follow a Docker configuration of their own, $config, and the credential helper that it names.
# Each line of $SKEP_LOGINS has a server and the helper's answer for it.
mkdir docker bin
printf '%s\n' "$config" >docker/config.json
for entry in "${DOCKER_CONFIG:-$HOME/.docker}"/*; do
  if [ -e "$entry" ] && [ "${entry##*/}" != config.json ]; then ln -s "$entry" docker/; fi
done
echo '#!/bin/sh' >bin/docker-credential-skep
cat >>bin/docker-credential-skep <<'END'
read -r wanted
printf '%s\n' "$SKEP_LOGINS" | while read -r server answer; do
  if [ "$server" = "$wanted" ]; then printf '%s\n' "$answer"; fi
done
END
chmod 700 bin/docker-credential-skep
# On a file system that forbids programs, the host's own logins remain.
if [ -x bin/docker-credential-skep ]; then export DOCKER_CONFIG="$PWD/docker" PATH="$PWD/bin:$PATH"; fi
