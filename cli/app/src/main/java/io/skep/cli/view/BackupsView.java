package io.skep.cli.view;

import io.skep.cli.terminal.Table;
import io.skep.swarm.recovery.BackupMetadata;
import java.util.Map;

/** Renders swarm backups as a table. */
public final class BackupsView {

    private BackupsView() {}

    /** Returns the table for the given backups, which are keyed by file name. */
    public static String render(Map<String, BackupMetadata> backups) {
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
