package io.skep.cli.acceptance.installation;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.Shell;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the archive that runs on any JDK 25. */
@Tag("slow")
@Tag("packages")
class PortableArchiveTest extends PackageContract {

    @Override
    Path unpack(Shell shell) throws InterruptedException {
        shell.succeed("tar -xzf \"$PACKAGES\"/skep-*-portable.tar.gz --strip-components=1; test ! -e runtime");
        return shell.directory().resolve("bin/skep");
    }

    @Override
    String javaHome() {
        return System.getProperty("java.home");
    }

    @Test
    void skips_an_older_java_home_in_favor_of_a_shim_on_the_path() throws IOException, InterruptedException {
        Shell shell = shellIn("old");

        Result result = shell.run("""
                mkdir -p 17/bin shims
                echo 'JAVA_VERSION="17.0.15"' > 17/release
                printf '#!/bin/sh\\necho too old\\n' > 17/bin/java
                printf '#!/bin/sh\\necho through the shim\\nexec "%s/bin/java" "$@"\\n' "$JAVA_HOME" > shims/java
                chmod +x 17/bin/java shims/java
                JAVA_HOME=$PWD/17 PATH=$PWD/shims:$PATH skep version
                """);

        assertThat(result.text()).startsWith("through the shim\nskep v");
    }
}
