package io.skep.cli.view;

import io.skep.cli.terminal.Table;
import io.skep.swarm.recovery.BackupMetadata;
import java.util.Map;

/** Backups as a table. */
public final class BackupsView {

    private BackupsView() {}

    /** The table, by the names of their files. */
    public static String of(Map<String, BackupMetadata> backups) {
        if (backups.isEmpty()) {
            return "There are no whole backups.";
        }
        Table columns = new Table("FILE", "TAKEN", "SWARM", "MANAGER", "ENGINE", "AUTOLOCKED", "NODES", "SIZE");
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
