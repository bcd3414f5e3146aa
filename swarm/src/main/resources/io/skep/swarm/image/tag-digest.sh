# shellcheck shell=sh
# Prints the headers of the manifest at the URL $2, with a token from the URL $1. The input is curl's configuration for the
# first request. The credentials and the token are in no argument list.
set -e
token=$(curl -fs -m 5 -K - "$1" | tr -d '\n' | sed -n 's/.*"token" *: *"\([^"]*\)".*/\1/p')
[ -n "$token" ]
oci=application/vnd.oci.image
docker=application/vnd.docker.distribution.manifest
printf 'header = "Authorization: Bearer %s"\n' "$token" |
  curl -fsI -m 5 -K - -H "Accept: $oci.index.v1+json, $docker.list.v2+json, $oci.manifest.v1+json, $docker.v2+json" "$2"
