package io.skep.cli.settings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.local.LocalProcess;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Scripts;
import io.skep.plans.testing.Await;
import io.skep.plans.testing.HostJournals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A lab host with a past, which the test reaches with OpenSSH, and topologies with the generic driver. */
final class UntidyHost {

    private static final String FUNCTIONS = Scripts.loadVerbatim(UntidyHost.class, "host.sh");

    private final Path directory;
    private final String name;
    private final boolean ownKernel;
    private final List<String> keys = new ArrayList<>();
    private final Map<String, Map<String, String>> loginsByAccount = new HashMap<>();
    private String address = "";

    UntidyHost(Path directory, boolean ownKernel) {
        this.directory = directory;
        this.ownKernel = ownKernel;
        this.name = "random-settings-" + ProcessHandle.current().pid();
    }

    void create() throws IOException, InterruptedException {
        HostJournals.watch("label=io.skep.topology=" + name);
        new Topology(directory.resolve("lab"), """
                skep { name = "%s" }
                host "a" { driver "lab" { system = "debian:trixie"  kernel = "%s"  with_engine = false } }
                """.formatted(name, kernel())).succeed("apply", "-auto-approve");
        address =
                docker("inspect", "--format", "{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}", name + "-a");
        for (int key = 0; key < 3; key++) {
            succeed(run("", "ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "", "-f", directory + "/key" + key));
            keys.add(Files.readString(directory.resolve("key" + key + ".pub")).strip());
        }
        succeed("k1='%s' k2='%s' kernel=%s\n".formatted(keys.get(0), keys.get(1), kernel())
                + Scripts.loadVerbatim(UntidyHost.class, "untidy.sh"));
        if (ownKernel) {
            succeed("attach one two");
        }
    }

    void destroy() throws IOException, InterruptedException {
        HostJournals.beforeRemoving("label=io.skep.topology=" + name);
        disconnect();
        if (!docker("ps", "-aq", "--filter", "label=io.skep.topology=" + name).isEmpty()) {
            docker("rm", "-fv", name + "-a");
            docker("network", "rm", "skep-" + name);
        }
    }

    /** Returns a new topology that logs in to this host as the user. */
    Topology topology(String topologyName, String user) throws IOException {
        return new Topology(
                directory.resolve(topologyName), """
                skep { name = "%s" }
                host "a" { driver "generic" { address = "%s"  user = "%s"  key = "%s"  known_hosts = "%s" } }
                """.formatted(topologyName, address, user, labKey(), knownHosts()));
    }

    List<String> keys() {
        return keys;
    }

    boolean hasOwnKernel() {
        return ownKernel;
    }

    /** Runs a script as root. It may call the functions of host.sh. */
    CommandResult sh(String script) throws IOException, InterruptedException {
        List<String> shared = List.of("ControlMaster=auto", "ControlPersist=120", "ControlPath=" + directory + "/ssh");
        // In braces, so that no command reads the rest of the script.
        return ssh("{\n" + FUNCTIONS + script + "\n} < /dev/null", labKey(), "root", "sh", shared);
    }

    String succeed(String script) throws IOException, InterruptedException {
        return succeed(sh(script));
    }

    private static String succeed(CommandResult result) {
        assertThat(result.exitCode()).as(result.stderr()).isZero();
        return result.stdout();
    }

    void reboot(boolean disksSwapNames) throws IOException, InterruptedException {
        disconnect();
        docker("restart", "-t", "60", name + "-a");
        Await.that("the host has booted").untilAsserted(() -> succeed("systemctl is-active multi-user.target"));
        if (ownKernel) {
            succeed(disksSwapNames ? "attach two one" : "attach one two");
        }
    }

    HostSnapshot snapshot() throws IOException, InterruptedException {
        HostSnapshot snapshot = HostSnapshot.parse(succeed("snapshot"));
        for (String user : Slots.USERS) {
            if (!snapshot.get("uid " + user).isEmpty()) {
                // Logins are slow, so they are tried again only if something that they depend on has changed.
                String account = snapshot.facts().entrySet().stream()
                        .filter(fact -> fact.getKey().contains(user))
                        .toList()
                        .toString();
                if (!loginsByAccount.containsKey(account)) {
                    loginsByAccount.put(account, tryLogins(user, snapshot));
                }
                loginsByAccount.get(account).forEach(snapshot::add);
            }
        }
        return snapshot;
    }

    private Map<String, String> tryLogins(String user, HostSnapshot snapshot) throws IOException, InterruptedException {
        Map<String, String> facts = new HashMap<>();
        for (int key = 0; key < keys.size(); key++) {
            String body = Effects.body(keys.get(key));
            if (snapshot.get("text /home/" + user + "/.ssh/authorized_keys").contains(body)) {
                CommandResult login = ssh("", directory + "/key" + key, user, "echo shell", List.of());
                if (!login.stderr().contains("Permission denied (publickey")) {
                    facts.put("login " + user + " " + body, succeed(login).strip());
                }
            }
        }
        facts.put("sudo " + user, sh("runuser -u " + user + " -- sudo -n true").isSuccess() ? "true" : "");
        return facts;
    }

    private void disconnect() throws IOException, InterruptedException {
        if (Files.exists(directory.resolve("ssh"))) {
            run("", "ssh", "-F", "/dev/null", "-S", directory + "/ssh", "-O", "exit", address);
        }
    }

    private CommandResult ssh(String input, String key, String user, String command, List<String> options)
            throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(List.of("ssh", "-F", "/dev/null", "-i", key, "-l", user));
        Stream.concat(
                        options.stream(),
                        Stream.of(
                                "BatchMode=yes",
                                "IdentitiesOnly=yes",
                                "IdentityAgent=none",
                                "KexAlgorithms=curve25519-sha256",
                                "UserKnownHostsFile=" + knownHosts()))
                .forEach(option -> line.add("-o" + option));
        line.addAll(List.of(address, command));
        return run(input, line.toArray(String[]::new));
    }

    private static String docker(String... args) throws IOException, InterruptedException {
        return succeed(run(
                        "", Stream.concat(Stream.of("docker"), Stream.of(args)).toArray(String[]::new)))
                .strip();
    }

    private static CommandResult run(String input, String... line) throws IOException, InterruptedException {
        return LocalProcess.quiet(List.of(line), Duration.ofMinutes(5))
                .withInput(input.getBytes(UTF_8))
                .run();
    }

    private String kernel() {
        return ownKernel ? "own" : "shared";
    }

    private String labKey() {
        return directory + "/lab/.skep/keys/lab_ed25519";
    }

    private String knownHosts() {
        return directory + "/lab/.skep/known_hosts";
    }
}
