package io.skep.cli.command.operate;

import io.skep.cli.session.ChildCommand;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.terminal.Table;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.failure.UserError;
import io.skep.plans.local.LocalDirectory;
import io.skep.swarm.cluster.recovery.BackupFile;
import io.skep.swarm.cluster.recovery.BackupMetadata;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Lists backups, decrypting and verifying each one in full. */
@Command(name = "backups", description = "List backups and verify each one.", footer = "  skep swarm backups")
public final class SwarmBackupsCommand extends ChildCommand {
    @Parameters(arity = "0..*", paramLabel = "FILE", description = "Backup files. Default: those in .skep/backups.")
    private final List<Path> files = new ArrayList<>();

    @Override
    public Integer call() {
        StateEncryption encryption = skep().backend().encryption();
        List<String> errors = new ArrayList<>();
        SortedMap<String, BackupMetadata> verified = new TreeMap<>();
        for (Path file : backupFiles()) {
            try {
                verified.put(
                        String.valueOf(skep().displayPath(file)),
                        BackupFile.read(file, encryption).metadata());
            } catch (UserError e) {
                errors.add(String.valueOf(e.getMessage()));
            }
        }
        out().println(table(verified));
        errors.forEach(error -> err().println("Error: " + error));
        return (errors.isEmpty() ? ExitCode.SUCCESS : ExitCode.FAILED).number();
    }

    private List<Path> backupFiles() {
        if (!files.isEmpty()) {
            return files.stream().map(skep().directory()::resolve).toList();
        }
        return LocalDirectory.list(skep().dataDirectory().resolve("backups")).stream()
                .filter(file -> file.toString().endsWith(".backup"))
                .toList();
    }

    /** Returns the table for the given backups, which are keyed by file name. */
    private static String table(Map<String, BackupMetadata> backups) {
        if (backups.isEmpty()) {
            return "No complete backups found.";
        }
        Table table = new Table("FILE", "CREATED", "SWARM", "MANAGER", "ENGINE", "AUTOLOCKED", "NODES", "SIZE");
        backups.forEach((file, metadata) -> table.addRow(
                file,
                metadata.createdAt().toString().replaceFirst("\\.\\d+", ""),
                metadata.clusterId(),
                metadata.host() + " " + metadata.address(),
                metadata.engineVersion(),
                metadata.autolocked() ? "yes" : "no",
                String.valueOf(metadata.nodes().size()),
                metadata.bytes() / 1024 + " kB"));
        return table.render().stripTrailing();
    }
}
