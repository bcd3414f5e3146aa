package io.skep.provision.bundle;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * The CPU architectures for which binaries and images are built. The numbers are the {@code e_machine} values from
 * elf(5).
 */
public enum Architecture {
    AMD64("x86_64", 62),
    ARM64("aarch64", 183),
    ARM("arm", 40),
    PPC64LE("ppc64le", 21),
    S390X("s390x", 22);

    /** The number of leading bytes of an ELF binary that identify its architecture. */
    static final int ELF_HEADER_BYTES = 20;

    private static final int BIG_ENDIAN = 2;

    private final String kernelName;
    private final int elfMachine;

    Architecture(String kernelName, int elfMachine) {
        this.kernelName = kernelName;
        this.elfMachine = elfMachine;
    }

    /** Returns Docker's name for this architecture, such as {@code amd64}. */
    public String dockerName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the architecture with the given Docker name, or empty if it is unknown. */
    public static Optional<Architecture> of(String dockerName) {
        return Arrays.stream(values())
                .filter(architecture -> architecture.dockerName().equals(dockerName))
                .findFirst();
    }

    /** Returns the architecture for a kernel machine name such as {@code x86_64} or {@code armv7l}. */
    public static Optional<Architecture> ofKernel(String machineName) {
        return Arrays.stream(values())
                .filter(architecture -> machineName.startsWith(architecture.kernelName))
                .findFirst();
    }

    /** Returns the architecture of an ELF binary, given its first {@link #ELF_HEADER_BYTES} bytes. */
    static Optional<Architecture> ofElfHeader(byte[] header) {
        if (header.length < ELF_HEADER_BYTES
                || header[0] != 0x7f
                || header[1] != 'E'
                || header[2] != 'L'
                || header[3] != 'F') {
            return Optional.empty();
        }
        int elfMachine = header[5] == BIG_ENDIAN
                ? (header[18] & 0xff) << 8 | (header[19] & 0xff)
                : (header[19] & 0xff) << 8 | (header[18] & 0xff);
        return Arrays.stream(values())
                .filter(architecture -> architecture.elfMachine == elfMachine)
                .findFirst();
    }
}
