package io.skep.provision.engine.installer;

import io.skep.plans.remote.Command;
import io.skep.provision.facts.HostFacts;
import java.time.Duration;

/** What the scripts of installers have in common, whatever their tool. */
public final class PackageScript {

    private static final Duration LIMIT = Duration.ofMinutes(40);

    /** Names are asked for only where nothing but a server can have the packages: no proxy, no medium and no folder. */
    private static final String LOST = """
            [ -z "$http_proxy$https_proxy$HTTP_PROXY$HTTPS_PROXY" ] || exit 0
            lines=$(cat FILES 2> /dev/null | grep -v '^[[:space:]]*#')
            printf '%s\\n' "$lines" | grep -qiE '^[[:space:]]*proxy[[:space:]]*=|(file|dir|cd|dvd|iso|nfs):/|^/' && exit 0
            servers=$(printf '%s\\n' "$lines" | grep -oE '(https?|ftp)://[^/$[:space:]]+' | sed 's,.*://,,; s,.*@,,; s,:.*,,' | sort -u)
            for server in $servers; do
              timeout 5 getent ahosts "$server" > /dev/null && exit 0
            done
            echo $servers
            """;

    private PackageScript() {}

    /** A script that installs; it has forty minutes. */
    public static Command of(String script) {
        return Command.changing("sh", "-c", script).within(LIMIT);
    }

    /** The line that waits until a fresh machine is set up; nothing where there is no cloud-init. */
    public static String settled(HostFacts facts) {
        return facts.cloudInit() ? "echo 'waiting for cloud-init'\ncloud-init status --wait > /dev/null\n" : "";
    }

    /**
     * Reads the names of the servers that files name, where the host finds the address of none of them.
     *
     * @param files as the shell finds them: {@code /etc/yum.repos.d/*.repo}
     */
    public static Command lost(String files) {
        return Command.reading("sh", "-c", LOST.replace("FILES", files)).within(Duration.ofSeconds(40));
    }
}
