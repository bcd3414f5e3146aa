package io.skep.cli.command.state;

import io.skep.cli.session.CommandSession;
import io.skep.cli.session.SessionFlags;
import io.skep.cli.session.TopologyCommand;
import io.skep.cli.session.UsesFlags;
import io.skep.cli.takeover.HostLogin;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.failure.UserError;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Generates a topology for a swarm that was created outside skep. Hosts are only read; files are written to the
 * topology's directory.
 */
@Command(
        name = "adopt",
        description = {
            "Take over an existing swarm, or a Terraform state.",
            "Generates a topology that imports the swarm. Uses the hosts of the topology in this directory, or discovers them from a manager's address.",
            "With -terraform, it puts the providers' objects into skep's state, and finds the swarm on their VMs. The Terraform state and the .tf files stay as they are."
        },
        footer = {
            "  skep adopt -address=192.0.2.10 -user=admin",
            "  skep adopt -terraform=. -key=~/.ssh/id_ed25519",
            "  tofu state pull | skep adopt -terraform=-"
        })
@UsesFlags({SessionFlags.PARALLELISM, SessionFlags.LOCKING, SessionFlags.INPUT})
public final class AdoptCommand extends TopologyCommand {
    @Option(
            names = "--address",
            paramLabel = "ADDRESS",
            description = "A manager, through which the other nodes are discovered. Repeatable.")
    private final List<String> addresses = new ArrayList<>();

    @Option(names = "--user", defaultValue = "root", paramLabel = "USER", description = "The SSH user. Default: root.")
    private String user = "root";

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "The SSH private key. Default: the keys of the SSH agent.")
    private @Nullable String key;

    @Option(names = "--port", defaultValue = "22", paramLabel = "N", description = "The SSH port. Default: 22.")
    private int port;

    @Option(
            names = "--known-hosts",
            paramLabel = "FILE",
            description = "The known_hosts file. Default: ~/.ssh/known_hosts.")
    private @Nullable String knownHosts;

    @Option(
            names = "--jump",
            paramLabel = "ADDRESS",
            description = "A jump host, with the same SSH settings, through which to reach the nodes.")
    private @Nullable String jump;

    @Option(
            names = "--terraform",
            paramLabel = "STATE",
            description =
                    "The state of Terraform or OpenTofu to take over: its directory, a file, or - for standard input.")
    private @Nullable String terraform;

    @Option(
            names = "--match",
            paramLabel = "NODE=CHOICE",
            description = "With -terraform, the machine of a node: a resource's address, generic, or skip. Repeatable.")
    private final Map<String, String> matches = new LinkedHashMap<>();

    @Option(
            names = "--out",
            defaultValue = "adopted.hcl",
            paramLabel = "FILE",
            description = "The file to write. Default: adopted.hcl.")
    private String out = "adopted.hcl";

    @Override
    public Integer call() throws Exception {
        return options.run(this::adopt);
    }

    private ExitCode adopt(CommandSession session) throws InterruptedException {
        if (!out.endsWith(".hcl")) {
            throw new UserError("Invalid output file " + out + ": the name must end in .hcl.");
        }
        HostLogin login = new HostLogin(
                user, Optional.ofNullable(key), port, Optional.ofNullable(knownHosts), Optional.ofNullable(jump));
        if (terraform != null) {
            return new TakeoverWorkflow(session, out, login, addresses, matches).run(terraform);
        }
        if (!matches.isEmpty()) {
            throw new UserError("-match needs -terraform.");
        }
        AdoptWorkflow workflow = new AdoptWorkflow(session, out);
        return addresses.isEmpty() ? workflow.adoptFromTopology() : workflow.adoptFromManagers(addresses, login);
    }
}
