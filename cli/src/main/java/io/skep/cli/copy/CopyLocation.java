package io.skep.cli.copy;

import java.util.Optional;

/**
 * Where a file is, as people type it for scp: {@code bravo:/etc/hosts}, or a path of this machine.
 *
 * @param host empty: this machine
 * @param path as it is written; {@code .} where nothing stands behind the colon
 */
public record CopyLocation(Optional<String> host, String path) {

    /** A colon before the first slash ends the name of a host. */
    public static CopyLocation of(String typed) {
        int colon = typed.indexOf(':');
        int slash = typed.indexOf('/');
        if (colon <= 0 || (slash >= 0 && slash < colon)) {
            return new CopyLocation(Optional.empty(), typed);
        }
        String path = typed.substring(colon + 1);
        return new CopyLocation(Optional.of(typed.substring(0, colon)), path.isEmpty() ? "." : path);
    }

    /** What is in this folder under a name. */
    CopyLocation in(String name) {
        return new CopyLocation(host, path.endsWith("/") ? path + name : path + "/" + name);
    }

    /** The last part of the path; {@code .} and {@code ..} have none of their own. */
    String name() {
        String bare = path.replaceAll("/+$", "");
        String last = bare.substring(bare.lastIndexOf('/') + 1);
        return last.equals(".") || last.equals("..") ? "" : last;
    }

    @Override
    public String toString() {
        return host.map(name -> name + ":").orElse("") + path;
    }
}
