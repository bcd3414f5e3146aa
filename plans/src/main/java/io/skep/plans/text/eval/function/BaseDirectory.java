package io.skep.plans.text.eval.function;

import io.skep.plans.hcl.codec.ValueLimits;
import io.skep.plans.text.UserFiles;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * The topology directory, against which file functions resolve paths. A relative path must stay inside it, {@code ~/}
 * is the user's home directory, and any other file needs an absolute path.
 */
record BaseDirectory(Path path) {

    BaseDirectory {
        path = path.toAbsolutePath().normalize();
    }

    /**
     * Resolves a path.
     *
     * @throws io.skep.plans.hcl.codec.OperandException about the first argument if the path is invalid or escapes this
     *     directory
     */
    Path find(String written) {
        try {
            Path found = Path.of(expanded(written));
            if (found.isAbsolute()) {
                return found;
            }
            Path inside = path.resolve(found).normalize();
            if (inside.startsWith(path)) {
                return inside;
            }
        } catch (InvalidPathException notAPath) {
            throw FunctionArguments.wrong(0, "The path is invalid: " + notAPath.getReason() + ".");
        }
        throw FunctionArguments.wrong(
                0, "The path \"" + written + "\" is outside the topology directory. Use an absolute path instead.");
    }

    /** Replaces a leading {@code ~} with the user's home directory. */
    static String expanded(String written) {
        if (!written.equals("~") && !written.startsWith("~/")) {
            if (written.startsWith("~")) {
                throw FunctionArguments.wrong(0, "\"~\" can refer only to your own home directory, as in ~/.");
            }
            return written;
        }
        String home = System.getenv("HOME");
        return (home == null || home.isEmpty() ? System.getProperty("user.home") : home) + written.substring(1);
    }

    /**
     * Reads the bytes of a file.
     *
     * @throws io.skep.plans.hcl.codec.OperandException about the first argument if the file cannot be read
     */
    byte[] read(String written) {
        Path file = find(written);
        try {
            if (Files.exists(file) && !Files.isRegularFile(file)) {
                throw FunctionArguments.wrong(0, "\"" + written + "\" is not a regular file.");
            }
            ValueLimits.text(Files.size(file));
            return UserFiles.bytes(file);
        } catch (NoSuchFileException missing) {
            throw FunctionArguments.wrong(0, "File \"" + written + "\" does not exist (" + file + ").");
        } catch (IOException failure) {
            throw FunctionArguments.wrong(0, "Cannot read file \"" + written + "\": " + failure.getMessage() + ".");
        }
    }

    /** Reads a file as UTF-8 text. */
    String text(String written) {
        try {
            return UserFiles.decode(read(written));
        } catch (CharacterCodingException notText) {
            throw FunctionArguments.wrong(0, "The file is not UTF-8 text. Use filebase64 to read binary files.");
        }
    }
}
