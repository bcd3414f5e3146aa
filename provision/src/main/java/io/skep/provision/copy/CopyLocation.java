package io.skep.provision.copy;

import java.util.Optional;

/**
 * A source or destination in scp syntax: {@code bravo:/etc/hosts}, or a local path.
 *
 * @param host the remote host, or empty for the local machine
 * @param path the path as written, or {@code .} if nothing follows the colon
 */
public record CopyLocation(Optional<String> host, String path) {

    /** Parses a command-line argument. A colon before the first slash ends the host name. */
    public static CopyLocation parse(String argument) {
        int colon = argument.indexOf(':');
        int slash = argument.indexOf('/');
        if (colon <= 0 || (slash >= 0 && slash < colon)) {
            return new CopyLocation(Optional.empty(), argument);
        }
        String path = argument.substring(colon + 1);
        return new CopyLocation(Optional.of(argument.substring(0, colon)), path.isEmpty() ? "." : path);
    }

    /** Returns the location of the named entry in this directory. */
    CopyLocation resolve(String name) {
        return new CopyLocation(host, path.endsWith("/") ? path + name : path + "/" + name);
    }

    /** Returns the last path segment, or an empty string if it is {@code .} or {@code ..}. */
    String fileName() {
        String trimmed = path.replaceAll("/+$", "");
        String last = trimmed.substring(trimmed.lastIndexOf('/') + 1);
        return last.equals(".") || last.equals("..") ? "" : last;
    }

    @Override
    public String toString() {
        return host.map(name -> name + ":").orElse("") + path;
    }
}
