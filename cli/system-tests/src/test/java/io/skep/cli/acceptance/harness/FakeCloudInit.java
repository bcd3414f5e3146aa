package io.skep.cli.acceptance.harness;

import io.skep.plans.local.LinuxCapabilities;
import io.skep.plans.testing.NewestEngine;
import io.skep.plans.text.eval.function.Functions;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Emulates the parts of cloud-init's first boot that skep relies on. The host takes its hostname, SSH host key and
 * users from the cloud-config before it accepts any login.
 */
public record FakeCloudInit(Entries config) {

    public static FakeCloudInit of(String userData) {
        if (!userData.startsWith("#cloud-config\n")) {
            throw new IllegalArgumentException(
                    "the user data is not a cloud-config: " + userData.lines().findFirst());
        }
        Value config =
                Functions.in(Path.of("/")).find("yamldecode").orElseThrow().call(List.of(Values.text(userData)));
        return new FakeCloudInit((Entries) config);
    }

    String hostname() {
        return requireText(config, "hostname");
    }

    /**
     * Creates the container of a host that boots with this cloud-config, and returns its name.
     *
     * @param options additional options for {@code docker create}
     */
    public String createContainer(Lab lab, String... options) throws IOException, InterruptedException {
        String name = lab.topology() + "-" + hostname();
        List<String> args = new ArrayList<>(List.of("create", "--name", name, "--hostname", hostname()));
        args.addAll(List.of("--label", "io.skep.topology=" + lab.topology()));
        args.addAll(List.of(options));
        args.addAll(List.of("--stop-signal", "SIGRTMIN+3", "--cgroupns", "private"));
        for (String directory : List.of("/sys/fs/cgroup:rw,exec,mode=755", "/run:exec", "/run/lock", "/tmp:exec")) {
            args.addAll(List.of("--tmpfs", directory));
        }
        for (String directory : List.of("/var/lib/docker", "/var/lib/containerd", "/opt")) {
            args.addAll(List.of("--volume", directory));
        }
        for (String kind : List.of("seccomp", "apparmor", "systempaths")) {
            args.addAll(List.of("--security-opt", kind + "=unconfined"));
        }
        args.addAll(List.of("--device-cgroup-rule", "a *:* rwm"));
        LinuxCapabilities.boundingSet().forEach(capability -> args.addAll(List.of("--cap-add", capability)));
        args.addAll(List.of(NewestEngine.image(), "sh", "-c"));
        args.add("if [ ! -e /etc/started ]; then\n" + bootScript()
                + ": > /etc/started\nfi\nexec /usr/local/sbin/skep-host-init");
        lab.docker(args.toArray(String[]::new));
        return name;
    }

    /** Returns the shell script that runs as root before sshd starts. */
    private String bootScript() {
        Entries keys = Values.entriesOf(config, "ssh_keys");
        StringBuilder script = new StringBuilder("set -eu\numask 077\nrm -f /etc/ssh/ssh_host_*\n")
                .append(writeFileScript("/etc/ssh/ssh_host_ed25519_key", requireText(keys, "ed25519_private")))
                .append(writeFileScript("/etc/ssh/ssh_host_ed25519_key.pub", requireText(keys, "ed25519_public")));
        for (Value user : Values.itemsOf(config, "users")) {
            if (user instanceof Entries userConfig) {
                script.append(createUserScript(userConfig));
            }
        }
        return script.toString();
    }

    private static String createUserScript(Entries user) {
        String name = requireText(user, "name");
        String keys = "/home/" + name + "/.ssh/authorized_keys";
        return "useradd --create-home --shell " + requireText(user, "shell") + " " + name + "\n"
                + writeFileScript("/etc/sudoers.d/" + name, name + " " + requireText(user, "sudo"))
                + "mkdir /home/" + name + "/.ssh\n"
                + writeFileScript(keys, String.join("\n", Values.textsOf(user, "ssh_authorized_keys")))
                + "chown -R " + name + ": /home/" + name + "\n";
    }

    private static String writeFileScript(String path, String content) {
        return "cat > " + path + " <<'END'\n" + content.strip() + "\nEND\n";
    }

    private static String requireText(Entries entries, String key) {
        return Values.textOf(entries, key)
                .orElseThrow(() -> new IllegalArgumentException("the cloud-config is missing " + key));
    }
}
