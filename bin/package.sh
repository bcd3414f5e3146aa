#!/bin/sh
# Packs the installation staged in target/stage/skep. ./dev package builds and stages it first.
# usage: bin/package.sh OUTPUT all|archive     archive: only the archive with a runtime
set -eu
usage="usage: bin/package.sh OUTPUT all|archive"
output=${1:?$usage} which=${2:?$usage}
home=$(cd "$(dirname "$0")/.." && pwd)
packed=$home/cli/packaging/target/packages

case $(uname -m) in
x86_64) architecture=amd64 ;;
aarch64 | arm64) architecture=arm64 ;;
*) architecture=$(uname -m) ;;
esac
system=$(uname -s | tr '[:upper:]' '[:lower:]')
profiles=
if [ "$which" = all ]; then
    profiles=portable
    [ "$system" != linux ] || profiles=$profiles,deb
fi

echo "skep: packing" >&2
cd "$home"
rm -rf "$home/cli/packaging/target"
# These goals need only the poms, but Maven warns that it has not built the modules in this run.
mvn -B --quiet -Dquick -Dmaven.test.skip=true \
    org.cyclonedx:cyclonedx-maven-plugin:makeAggregateBom org.codehaus.mojo:license-maven-plugin:aggregate-add-third-party
mvn -B -Dorg.slf4j.simpleLogger.defaultLogLevel=warn -Dquick -f cli/packaging/pom.xml ${profiles:+-P "$profiles"} \
    -Dpackage.system="$system" -Dpackage.architecture="$architecture" package

mkdir -p "$output"
rm -f "$output"/skep[-_]* "$output/SHA256SUMS"
mv "$packed"/*.tar.gz "$output"
[ "$profiles" != portable,deb ] || mv "$packed"/*.deb "$output"
[ "$which" != all ] || bin/package-vscode.sh "$output"
cp "$home"/target/notices/* "$output"
cd "$output"
checksum="shasum -a 256"
! command -v sha256sum >/dev/null 2>&1 || checksum=sha256sum
$checksum skep[-_]* THIRD-PARTY-NOTICES.txt >SHA256SUMS
