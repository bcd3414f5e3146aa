package io.skep.plans.schedule;

/** Recognizes the snapshots that releases up to 0.7.0 took while the volume may have been in use. */
final class SnapshotMigration {
    private SnapshotMigration() {}

    /**
     * Returns whether restic read the volume's own directory. It now reads through a link in the timer's directory. A
     * tag would put the two kinds into separate groups of {@code restic forget}, and the older ones would never expire.
     */
    static boolean isUnchecked(String path, String volume) {
        return path.endsWith("/" + volume + "/_data") && !path.contains(".backup/volume/");
    }
}
