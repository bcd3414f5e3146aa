# Finds or installs what the build and the lab need. To be sourced, by any POSIX shell; `home` is skep's own folder.
# Everything that is not found is told with the exact command to type; everything that is installed is told before.

say() { printf 'skep: %s\n' "$*" >&2; }

stop() {
    say "$*"
    exit 1
}

# --- Programs from the system's package manager ---

# install_packages PURPOSE PACKAGE...
install_packages() {
    purpose=$1
    shift
    if ! command -v apt-get >/dev/null 2>&1; then
        stop "$purpose is missing. This system has no apt-get. Install its equivalent of these Debian packages: $*"
    fi
    if [ "$(id -u)" -ne 0 ]; then
        stop "$purpose is missing. Run: sudo apt-get install -y $*"
    fi
    say "installing $* with apt-get ($purpose)"
    install_log=$(mktemp)
    refresh_package_lists
    if ! quiet_apt install -y --no-install-recommends "$@"; then
        tail -n 15 "$apt_log" >&2
        stop "the installation failed. Fix the error above, then run: apt-get install -y $*"
    fi
}

# Once per run, and only by root: on a new machine the lists may be missing.
refresh_package_lists() {
    [ -z "${apt_log:-}" ] && [ "$(id -u)" -eq 0 ] && command -v apt-get >/dev/null 2>&1 || return 0
    apt_log=$(mktemp)
    trap 'rm -f "$apt_log"' EXIT
    # Unlike installing, updating does not wait for another program that holds the lists.
    for _ in 1 2 3 4 5 6 7 8 9 10; do
        if quiet_apt update; then return; fi
        tail -n 5 "$apt_log" | grep -q 'Could not get lock' || break
        sleep 6
    done
    say "apt-get update failed; continuing with the existing package lists"
}

quiet_apt() {
    DEBIAN_FRONTEND=noninteractive apt-get -o DPkg::Lock::Timeout=300 -q "$@" >>"$apt_log" 2>&1 </dev/null
}

# --- JDK 25 ---

is_jdk_25() {
    [ -x "$1/bin/javac" ] && grep -q '^JAVA_VERSION="25[."]' "$1/release" 2>/dev/null
}

# Sets JAVA_HOME to a JDK 25, beside whatever older one may be the default.
find_jdk() {
    on_path=$(command -v java) && on_path=$(readlink -f "$on_path") && on_path=${on_path%/bin/java}
    for candidate in "${JAVA_HOME:-}" "${on_path:-}" /usr/lib/jvm/* /opt/*jdk* /opt/java/* /usr/java/* /usr/local/*jdk* \
        "${HOME:-}"/.sdkman/candidates/java/* "${HOME:-}"/.jdks/* /Library/Java/JavaVirtualMachines/*/Contents/Home; do
        if [ -n "$candidate" ] && is_jdk_25 "$candidate"; then
            JAVA_HOME=$candidate
            export JAVA_HOME
            return
        fi
    done
    JAVA_HOME=$("$home/bin/jdk.sh" --cached)
    is_jdk_25 "$JAVA_HOME" || install_jdk
    export JAVA_HOME
    # That JDK has a list of CAs of its own. The system's also has those of a company's proxy.
    if [ "${JAVA_HOME#/usr/lib/jvm/}" = "$JAVA_HOME" ]; then trust_store=/etc/ssl/certs/java/cacerts; fi
}

# The distribution's JDK where it has one and this user may install it, otherwise conda-forge's in the user's cache.
install_jdk() {
    refresh_package_lists
    if [ "$(id -u)" -eq 0 ] && apt-cache policy openjdk-25-jdk-headless 2>/dev/null | grep -q ': 25'; then
        install_packages "JDK 25, which builds and runs skep," openjdk-25-jdk-headless
        JAVA_HOME=/usr/lib/jvm/java-25-openjdk-$(dpkg --print-architecture)
    else
        JAVA_HOME=$("$home/bin/jdk.sh") || exit 1
    fi
}

# --- Maven ---

# Sets MAVEN_OPTS and makes sure of Maven 3.8.7 or later; call find_jdk before.
find_maven() {
    command -v mvn >/dev/null 2>&1 || install_packages "Maven, which builds skep," maven
    version=$(mvn -version 2>/dev/null | sed -n 's/.*Apache Maven \([0-9][0-9.]*\).*/\1/p')
    if [ "$(printf '%s\n3.8.7\n' "$version" | sort -V | head -n 1)" != 3.8.7 ]; then
        stop "Maven ${version:-of unknown version} is too old: skep needs 3.8.7 or later. Put a newer one first on the PATH."
    fi
    # Maven's own libraries call what JDK 25 warns about, and end their output with a reset of colours never set.
    MAVEN_OPTS="${MAVEN_OPTS:-} --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED -Djansi.noreset=true"
    # A build ends before the optimizing JIT compiler pays off. javac runs in this JVM too, and would fill the default code cache.
    MAVEN_OPTS="-XX:+IgnoreUnrecognizedVMOptions -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m $MAVEN_OPTS"
    MAVEN_OPTS="-XX:+UseTransparentHugePages -XX:InitialRAMPercentage=5 $MAVEN_OPTS"
    case "$MAVEN_OPTS ${JAVA_TOOL_OPTIONS:-}" in *-XX:+Use*GC*) ;; *) MAVEN_OPTS="-XX:+UseSerialGC $MAVEN_OPTS" ;; esac
    if [ -r "${trust_store:-}" ]; then MAVEN_OPTS="-Djavax.net.ssl.trustStore=$trust_store $MAVEN_OPTS"; fi
    export MAVEN_OPTS
}

# build_jars MAVEN-ARGUMENT...: every module's jar, and beside it the libraries that it needs now and no older ones.
build_jars() (
    cd "$home"
    for built in ./*/target ./*/target/quick ./*/*/target ./*/*/target/quick; do rm -rf "$built/lib" "$built"/*.jar; done
    mvn -B -Dorg.slf4j.simpleLogger.defaultLogLevel=warn -T 1C verify "$@"
)

# The tests compare with ssh and make keys with ssh-keygen.
ready_ssh_client() {
    command -v ssh >/dev/null 2>&1 || install_packages "The OpenSSH client, which the tests need," openssh-client
}

ready_git() {
    command -v git >/dev/null 2>&1 || install_packages "Git, which the tests of module sources need," git
}

ready_key_reader() {
    command -v gpg >/dev/null 2>&1 || install_packages "GnuPG, which the tests use to identify keys," gpg
}

ready_virtual_machines() {
    command -v qemu-img >/dev/null 2>&1 && command -v qemu-system-x86_64 >/dev/null 2>&1 ||
        install_packages "QEMU, which the qemu driver's tests need," qemu-system-x86 qemu-utils
}

# --- Docker Engine ---

engine_answers() {
    command -v docker >/dev/null 2>&1 && $(command -v timeout >/dev/null 2>&1 && echo timeout 20) docker version --format '{{.Server.Version}}' >/dev/null 2>&1
}

# Makes sure that a Docker Engine answers: any reachable one will do, else one is installed and started here.
ready_engine() {
    engine_answers && return
    if [ -n "${DOCKER_HOST:-}" ] && [ "$DOCKER_HOST" != "$local_engine" ]; then
        command -v docker >/dev/null 2>&1 || { name_docker_command_package && install_packages "The docker command" "$docker_package"; }
        engine_answers && return
        stop "no Docker Engine responds at DOCKER_HOST=$DOCKER_HOST. Start it, or unset DOCKER_HOST."
    fi
    install_missing_engine
    engine_answers || start_engine
}

local_engine=unix:///var/run/docker.sock

# A docker command alone is no engine: what counts is dockerd.
install_missing_engine() {
    missing=
    command -v dockerd >/dev/null 2>&1 || missing="docker.io iptables"
    command -v docker >/dev/null 2>&1 || { name_docker_command_package && missing="$missing $docker_package"; }
    # shellcheck disable=SC2086 # a list of packages
    [ -z "$missing" ] || install_packages "Docker Engine, which runs the lab hosts," $missing
}

# Debian 13 and later have the command in a package of its own; before, docker.io holds it.
name_docker_command_package() {
    refresh_package_lists
    docker_package=docker.io
    if apt-cache show docker-cli >/dev/null 2>&1; then docker_package=docker-cli; fi
}

start_engine() {
    if [ "$(id -u)" -ne 0 ]; then
        if engine_runs; then
            stop "Docker Engine is running, but this user has no access to it. Run this command, then log in again: sudo usermod -aG docker $(id -un)"
        fi
        stop "Docker Engine is installed but is not running. Run: sudo systemctl start docker"
    fi
    if [ -d /run/systemd/system ]; then
        say "starting Docker Engine with systemctl"
        systemctl start docker || stop "Docker Engine did not start. To see why, run: journalctl -u docker"
        wait_for_engine 60 || stop "Docker Engine did not respond within 60 s. To see why, run: journalctl -u docker"
        return
    fi
    engine_log=/var/log/skep-dockerd.log
    launch_engine || { prefer_old_iptables && launch_engine; } || {
        tail -n 5 "$engine_log" >&2
        stop "Docker Engine did not start. The full log is in $engine_log"
    }
}

# No init system here: the engine is started detached, and goes on running after skep has ended.
launch_engine() {
    forget_dead_engine
    say "starting Docker Engine (dockerd, log in $engine_log)"
    # It outlives this run, so it must not hold on to what a caller opened: a lock, for instance.
    setsid dockerd >"$engine_log" 2>&1 </dev/null 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&- &
    wait_for_engine 60 $!
}

engine_runs() {
    [ -f /var/run/docker.pid ] && [ "$(cat "/proc/$(cat /var/run/docker.pid)/comm" 2>/dev/null)" = dockerd ]
}

# A pid file left by a killed engine may name a process that is something else by now.
forget_dead_engine() {
    if [ -f /var/run/docker.pid ] && ! engine_runs; then
        say "removing /var/run/docker.pid, which a stopped engine left behind"
        rm -f /var/run/docker.pid
    fi
}

# A kernel without nftables needs the older iptables.
prefer_old_iptables() {
    grep -qi iptables "$engine_log" && [ -x /usr/sbin/iptables-legacy ] || return 1
    say "this kernel does not support iptables-nft: switching to iptables-legacy with update-alternatives"
    update-alternatives --set iptables /usr/sbin/iptables-legacy >&2
}

# wait_for_engine SECONDS [PID]: fails early when the process PID has ended.
wait_for_engine() {
    left=$1
    while ! engine_answers; do
        left=$((left - 1))
        [ "$left" -gt 0 ] || return 1
        [ -z "${2:-}" ] || kill -0 "$2" 2>/dev/null || return 1
        sleep 1
    done
}

# --- The image builder ---

ready_image_builder() {
    command -v mmdebstrap >/dev/null 2>&1 || install_packages "mmdebstrap, which builds the lab host image," mmdebstrap debian-archive-keyring
}

# --- The servers that remote states are tested on ---

ready_state_servers() {
    ls /usr/lib/postgresql/*/bin/initdb >/dev/null 2>&1 || install_packages "PostgreSQL, which the postgres backend's tests need," postgresql
    moto_answers && return
    refresh_package_lists
    if apt-cache show python3-moto >/dev/null 2>&1; then
        # Debian's python3-moto does not pull in flask_cors, without which its server does not start.
        install_packages "Moto, the S3 emulator for the s3 backend's tests," python3-moto python3-flask-cors
    else
        make_moto_environment
    fi
    moto_answers || stop "moto_server does not start. To see why, run: moto_server -h"
}

moto_answers() {
    if [ -x "$home/target/moto/bin/moto_server" ]; then
        SKEP_MOTO=$home/target/moto/bin/moto_server
        export SKEP_MOTO
    fi
    "${SKEP_MOTO:-moto_server}" -h >/dev/null 2>&1
}

# Older Debians have no such package.
make_moto_environment() {
    python3 -c 'import ensurepip, venv' >/dev/null 2>&1 || install_packages "Python's venv module, which Moto is installed with," python3-venv
    say "installing Moto into $home/target/moto with pip"
    { python3 -m venv "$home/target/moto" && "$home/target/moto/bin/pip" install --quiet 'moto[server]'; } >&2 ||
        stop "Moto could not be installed. Run: pip install 'moto[server]'"
}

# --- A plugin of Docker Machine ---

# Builds the plugin that the driver "machine" is tested with.
ready_plugin() {
    command -v go >/dev/null 2>&1 || install_packages "Go, which builds a Docker Machine plugin for the tests," golang-go
    mkdir -p "$home/target/plugins"
    GO111MODULE=off CGO_ENABLED=0 go build -o "$home/target/plugins/docker-machine-driver-folder" \
        "$home/drivers/src/test/go/docker-machine-driver-folder/main.go"
}
