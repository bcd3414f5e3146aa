package io.skep.cli.command.operate;

import io.skep.cli.context.SkepCommand;
import io.skep.cli.session.RootCommand;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.view.BackupsView;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.failure.UserError;
import io.skep.swarm.recovery.BackupFile;
import io.skep.swarm.recovery.BackupMetadata;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Lists backups, decrypting and verifying each one in full. */
@Command(name = "backups", description = "List backups and verify each one.", footer = "  skep swarm backups")
public final class SwarmBackupsCommand implements Callable<Integer> {
    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    private CommandSpec spec;

    @Parameters(arity = "0..*", paramLabel = "FILE", description = "Backup files. Default: those in .skep/backups.")
    private final List<Path> files = new ArrayList<>();

    @Override
    public Integer call() {
        SkepCommand skep = RootCommand.of(spec);
        StateEncryption encryption = skep.backend().encryption();
        List<String> errors = new ArrayList<>();
        SortedMap<String, BackupMetadata> verified = new TreeMap<>();
        for (Path file : backupFiles(skep)) {
            try {
                verified.put(
                        String.valueOf(skep.displayPath(file)),
                        BackupFile.read(file, encryption).metadata());
            } catch (UserError e) {
                errors.add(String.valueOf(e.getMessage()));
            }
        }
        skep.context().out().println(BackupsView.render(verified));
        errors.forEach(error -> skep.context().err().println("Error: " + error));
        return (errors.isEmpty() ? ExitCode.SUCCESS : ExitCode.FAILED).number();
    }

    private List<Path> backupFiles(SkepCommand skep) {
        if (!files.isEmpty()) {
            return files.stream().map(skep.directory()::resolve).toList();
        }
        Path directory = skep.dataDirectory().resolve("backups");
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(file -> file.toString().endsWith(".backup"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot list the directory " + directory, e);
        }
    }
}
