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
    static final int HEAD = 20;

    private static final int BIG_ENDIAN = 2;

    private final String kernel;
    private final int machine;

    Architecture(String kernel, int machine) {
        this.kernel = kernel;
        this.machine = machine;
    }

    /** Returns Docker's name for this architecture, such as {@code amd64}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the architecture with the given Docker name, or empty if it is unknown. */
    public static Optional<Architecture> of(String word) {
        return Arrays.stream(values()).filter(each -> each.word().equals(word)).findFirst();
    }

    /** Returns the architecture for a kernel machine name such as {@code x86_64} or {@code armv7l}. */
    public static Optional<Architecture> ofKernel(String told) {
        return Arrays.stream(values())
                .filter(each -> told.startsWith(each.kernel))
                .findFirst();
    }

    /** Returns the architecture of an ELF binary, given its first {@link #HEAD} bytes. */
    static Optional<Architecture> ofProgram(byte[] head) {
        if (head.length < HEAD || head[0] != 0x7f || head[1] != 'E' || head[2] != 'L' || head[3] != 'F') {
            return Optional.empty();
        }
        int machine = head[5] == BIG_ENDIAN
                ? (head[18] & 0xff) << 8 | (head[19] & 0xff)
                : (head[19] & 0xff) << 8 | (head[18] & 0xff);
        return Arrays.stream(values()).filter(each -> each.machine == machine).findFirst();
    }
}
