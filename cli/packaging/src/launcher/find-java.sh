# shellcheck shell=sh
# Sets skep_java to a Java 25 or later, for the portable archive, which has no runtime. Sourced by launch.sh.

# skep_major_version JAVA: reads the release file where there is one, because starting a JVM takes much longer.
skep_major_version() {
    if [ -r "${1%/bin/java}/release" ]; then
        sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "${1%/bin/java}/release"
    else
        "$1" -version 2>&1 | sed -n 's/.* version "\([0-9][0-9]*\).*/\1/p' | head -n 1
    fi
}

skep_java=
skep_rejected=
for skep_candidate in "${JAVA_HOME:+$JAVA_HOME/bin/java}" "$(command -v java)" /usr/lib/jvm/*/bin/java \
    /Library/Java/JavaVirtualMachines/*/Contents/Home/bin/java /opt/homebrew/opt/openjdk*/bin/java \
    /usr/local/opt/openjdk*/bin/java; do
    [ -x "$skep_candidate" ] || continue
    skep_version=$(skep_major_version "$skep_candidate")
    if [ "${skep_version:-0}" -ge 25 ]; then
        skep_java=$skep_candidate
        break
    fi
    skep_rejected=${skep_rejected:-" $skep_candidate is older."}
done
if [ -z "$skep_java" ]; then
    echo "skep: this archive needs Java 25 or later, and none was found in JAVA_HOME or on the PATH.$skep_rejected" >&2
    echo "Set JAVA_HOME to a JDK 25, or use the Linux archive, which includes Java." >&2
    exit 1
fi
