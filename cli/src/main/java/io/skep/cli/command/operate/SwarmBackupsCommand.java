package io.skep.cli.command.operate;

import io.skep.cli.context.SkepCommand;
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

/** Lists backups, each of which is decrypted and checked to its end. */
@Command(name = "backups", description = "List backups and verify each one.", footer = "  skep swarm backups")
public final class SwarmBackupsCommand implements Callable<Integer> {
    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    private CommandSpec spec;

    @Parameters(arity = "0..*", paramLabel = "FILE", description = "Backup files. Default: those in .skep/backups.")
    private final List<Path> files = new ArrayList<>();

    @Override
    public Integer call() {
        SkepCommand skep = SkepCommand.of(spec);
        StateEncryption sealing = skep.keeping().sealing();
        List<String> wrong = new ArrayList<>();
        SortedMap<String, BackupMetadata> whole = new TreeMap<>();
        for (Path file : asked(skep)) {
            try {
                whole.put(
                        String.valueOf(skep.seenFromShell(file)),
                        BackupFile.read(file, sealing).facts());
            } catch (UserError damaged) {
                wrong.add(String.valueOf(damaged.getMessage()));
            }
        }
        skep.around().out().println(BackupsView.of(whole));
        wrong.forEach(each -> skep.around().err().println("Error: " + each));
        return (wrong.isEmpty() ? ExitCode.SUCCESS : ExitCode.FAILED).number();
    }

    private List<Path> asked(SkepCommand skep) {
        if (!files.isEmpty()) {
            return files.stream().map(skep.directory()::resolve).toList();
        }
        Path folder = skep.ownFolder().resolve("backups");
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> found = Files.list(folder)) {
            return found.filter(file -> file.toString().endsWith(".backup"))
                    .sorted()
                    .toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException("cannot list " + folder, unreadable);
        }
    }
}
