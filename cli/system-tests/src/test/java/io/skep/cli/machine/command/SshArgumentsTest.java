package io.skep.cli.machine.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.Main;
import io.skep.cli.context.CommandContext;
import io.skep.cli.machine.DockerMachine;
import io.skep.cli.machine.MachineCliFixture;
import io.skep.cli.machine.args.MachineUsageException;
import io.skep.cli.machine.args.ParsedArguments;
import io.skep.cli.machine.invocation.MachineCommand;
import io.skep.cli.machine.invocation.MachineInvocation;
import io.skep.cli.machine.store.MachineConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the arguments that connect ssh, scp, rsync and sshfs to a machine. */
class SshArgumentsTest {
    @TempDir
    private Path store;

    @Test
    void keeps_the_host_key_when_the_address_changes() throws Exception {
        Path knownHosts = writeKnownHosts("web", "10.0.0.1 ssh-ed25519 AAAA\n");

        assertThat(SshArguments.combinedOptions(List.of(sshArguments("web", "10.0.0.2"))))
                .contains("Port=22", "StrictHostKeyChecking=yes", "UserKnownHostsFile=\"" + knownHosts + "\"");
        assertThat(Files.readString(knownHosts)).isEqualTo("10.0.0.2 ssh-ed25519 AAAA\n");
    }

    @Test
    void uses_the_host_keys_of_both_machines_in_a_copy() throws Exception {
        Path web = writeKnownHosts("web", "10.0.0.1 ssh-ed25519 AAAA\n");
        Path other = writeKnownHosts("other", "10.0.0.2 ssh-ed25519 BBBB\n");
        List<SshArguments> both = List.of(sshArguments("web", "10.0.0.1"), sshArguments("other", "10.0.0.2"));
        assertThat(SshArguments.combinedOptions(both))
                .contains("StrictHostKeyChecking=yes", "UserKnownHostsFile=\"" + web + "\" \"" + other + "\"");

        Files.delete(other);
        assertThat(SshArguments.combinedOptions(both))
                .as("a new host key is written to the file of the machine that has none")
                .contains("StrictHostKeyChecking=accept-new", "UserKnownHostsFile=\"" + other + "\" \"" + web + "\"");
    }

    @Test
    void builds_recursive_scp_and_rsync_commands() throws Exception {
        String sshOptions = storeMachine("web");
        MachineInvocation scp = invocation(MachineCommands.named("scp").orElseThrow(), "-r", "-q");
        assertThat(String.join(" ", SshPrograms.scpCommand(scp, path("web:/srv"), path("here"))))
                .isEqualTo("scp -3 -r -q " + sshOptions + " root@10.0.0.1:/srv here");

        MachineInvocation rsync = invocation(MachineCommands.named("scp").orElseThrow(), "-d", "-r");
        assertThat(SshPrograms.rsyncCommand(rsync, path("here"), path("ann@web:/srv")))
                .as("rsync strips the outer quotes")
                .containsExactly(
                        "rsync",
                        "--progress",
                        "-e",
                        "ssh " + sshOptions.replaceAll("(\\S+=\"[^\"]+\")", "'$1'"),
                        "-r",
                        "here",
                        "ann@10.0.0.1:/srv");
    }

    @Test
    void passes_the_same_options_to_sshfs() throws Exception {
        String sshOptions = storeMachine("web");
        assertThat(String.join(" ", SshPrograms.sshfsCommand(path("web:/srv"), "/mnt")))
                .isEqualTo("sshfs " + sshOptions + " root@10.0.0.1:/srv /mnt");
    }

    /** Stores a machine and returns the SSH options that every program must receive for it. */
    private String storeMachine(String name) throws IOException, MachineUsageException {
        invocation(MachineCommands.SSH).store().save(machine(name, "10.0.0.1"));
        return "-F /dev/null -o LogLevel=ERROR -o PasswordAuthentication=no -o Port=22 -o IdentityFile=\"/keys/" + name
                + "\" -o IdentitiesOnly=yes -o StrictHostKeyChecking=yes -o UserKnownHostsFile=\""
                + writeKnownHosts(name, "10.0.0.1 ssh-ed25519 AAAA\n") + "\"";
    }

    private PathArgument path(String argument) throws MachineUsageException {
        return PathArgument.parse(invocation(MachineCommands.SSH), argument);
    }

    private Path writeKnownHosts(String name, String keys) throws IOException {
        Path directory = Files.createDirectories(store.resolve("machines").resolve(name));
        return Files.writeString(directory.resolve("known_hosts"), keys);
    }

    private SshArguments sshArguments(String name, String address) throws MachineUsageException {
        return SshArguments.of(invocation(MachineCommands.SSH), machine(name, address));
    }

    private MachineInvocation invocation(MachineCommand command, String... args) throws MachineUsageException {
        CommandContext context = new MachineCliFixture(store).context();
        ParsedArguments globals =
                ParsedArguments.parse(DockerMachine.GLOBAL_FLAGS, List.of(), context.environment(), false);
        ParsedArguments arguments = ParsedArguments.parse(command.flags(), List.of(args), context.environment(), true);
        return new MachineInvocation("", globals, command, arguments, List.of(), context, Optional.empty(), Main::run);
    }

    private static MachineConfig machine(String name, String address) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("IPAddress", address);
        fields.put("SSHUser", "root");
        fields.put("SSHPort", 22);
        fields.put("SSHKeyPath", "/keys/" + name);
        return MachineConfig.of(name, "generic", fields, new LinkedHashMap<>());
    }
}
