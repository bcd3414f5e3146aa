package io.skep.provision.doctor;

import java.util.List;

/**
 * How full one file system of a host is.
 *
 * @param uses what skep's nodes keep on it; never empty
 * @param freeKilobytes the space that any user may take
 * @param reservedKilobytes further free space that only root may take
 * @param totalInodes 0 if the file system allocates them dynamically, as btrfs does
 */
public record FileSystemUsage(
        String mountPoint,
        List<Use> uses,
        long totalKilobytes,
        long freeKilobytes,
        long reservedKilobytes,
        long totalInodes,
        long freeInodes) {

    /** Why a file system matters. */
    public sealed interface Use {
        /** Returns the words for it in a message. */
        String label();

        /** The engine's images, containers, volumes and Raft log. */
        record DataRoot() implements Use {
            @Override
            public String label() {
                return "the engine's data root";
            }
        }

        record Containerd() implements Use {
            @Override
            public String label() {
                return "containerd's directory";
            }
        }

        record Root() implements Use {
            @Override
            public String label() {
                return "the root file system";
            }
        }

        record Volume(String name) implements Use {
            @Override
            public String label() {
                return "volume " + name;
            }
        }
    }

    public FileSystemUsage {
        uses = List.copyOf(uses);
    }

    boolean holdsEngine() {
        return uses.stream().anyMatch(use -> use instanceof Use.DataRoot || use instanceof Use.Containerd);
    }
}
