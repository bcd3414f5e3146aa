package io.skep.provision.doctor;

/**
 * The file system that holds, or will hold, an engine's data root.
 *
 * @param type the kernel's name for the type, such as {@code ext4}, {@code xfs} or {@code nfs4}, or {@code xfs
 *     ftype=0}; empty if it is unknown or an engine already runs on it
 * @param freeInodes the number of free inodes; negative if unknown
 * @param totalInodes the total number of inodes; 0 if the file system allocates them dynamically
 * @param imageDirectory containerd's directory, if it holds the images on another file system; otherwise empty
 * @param imageFreeKilobytes the free space in {@code imageDirectory}; negative if unknown
 */
public record EngineDisk(
        String type, long freeInodes, long totalInodes, String imageDirectory, long imageFreeKilobytes) {
    /** Describes a file system that also holds the images. */
    public EngineDisk(String type, long freeInodes, long totalInodes) {
        this(type, freeInodes, totalInodes, "", -1);
    }

    /** A file system about which the host reported nothing. */
    static final EngineDisk UNKNOWN = new EngineDisk("", -1, 0);
}
