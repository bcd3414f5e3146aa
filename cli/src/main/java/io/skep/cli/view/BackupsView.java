package io.skep.cli.view;

import io.skep.cli.terminal.Table;
import io.skep.swarm.recovery.BackupMetadata;
import java.util.Map;

/** Renders swarm backups as a table. */
public final class BackupsView {

    private BackupsView() {}

    /** Returns the table for the given backups, which are keyed by file name. */
    public static String of(Map<String, BackupMetadata> backups) {
        if (backups.isEmpty()) {
            return "No complete backups found.";
        }
        Table columns = new Table("FILE", "CREATED", "SWARM", "MANAGER", "ENGINE", "AUTOLOCKED", "NODES", "SIZE");
        backups.forEach((file, facts) -> columns.row(
                file,
                facts.at().toString().replaceFirst("\\.\\d+", ""),
                facts.cluster(),
                facts.host() + " " + facts.address(),
                facts.engine(),
                facts.autolocked() ? "yes" : "no",
                String.valueOf(facts.nodes().size()),
                facts.bytes() / 1024 + " kB"));
        return columns.text().stripTrailing();
    }
}
