package io.skep.provision.engine.installer.debian;

import io.skep.plans.remote.Command;
import io.skep.provision.engine.installer.PackageScript;

/**
 * Builds shell scripts around apt-get that tolerate concurrent package operations on the host. {@code
 * DPkg::Lock::Timeout} covers only dpkg's own locks, so a command that fails on the lists or archives lock is retried
 * for ten minutes. An interrupted dpkg run is completed first.
 */
public final class AptScript {

    /** Defines the function {@code apt}, for use in {@link PackageScript#ENVIRONMENT}. */
    public static final String PREAMBLE = """
            end=$(($(date +%s) + 600))
            said=$(mktemp)
            trap 'rm -f "$said" "$said.status"' EXIT
            apt() {
              while :; do
                { apt-get -q -y -o DPkg::Lock::Timeout=600 -o Acquire::Retries=3 -o Acquire::Languages=none \\
                  -o Dpkg::Use-Pty=0 -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold \\
                  -o Dpkg::Options::=--force-unsafe-io -o APT::Install-Recommends=false "$@"; echo $? > "$said.status"; } 2>&1 | tee "$said"
                [ "$(cat "$said.status")" != 0 ] || return 0
                if grep -q 'dpkg was interrupted' "$said"; then
                  echo 'finishing what a broken off dpkg left'
                  dpkg --force-confdef --force-confold --configure -a || return 1
                elif grep -qE 'Could not get lock|Unable to (lock|acquire)' "$said" && [ "$(date +%s)" -lt "$end" ]; then
                  echo 'waiting for another program that uses apt'
                  sleep 2
                else
                  return 1
                fi
              done
            }
            """;

    /**
     * A script fragment that exits if the package indexes are less than a day old. apt downloads them through the
     * "partial" directory, so its modification time is the time of the last update.
     */
    static final String EXIT_IF_INDEXES_RECENT = """
            lists=/var/lib/apt/lists
            if ls $lists/*Packages* > /dev/null 2>&1 && [ -n "$(find $lists/partial -maxdepth 0 -mmin -1440)" ]; then exit 0; fi
            """;

    private AptScript() {}

    /** Returns a command that runs a script in which {@code apt} is a function that calls apt-get with retries. */
    public static Command of(String script) {
        return PackageScript.of(PREAMBLE + script);
    }
}
