package io.skep.swarm.service.database;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.remote.Scripts;
import io.skep.swarm.image.ImageName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatabaseVersionTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "POSTGRES, postgres:16.4, postgis/postgis:16-3.4, false",
        "POSTGRES, postgres:16, pgvector/pgvector:0.8.0-pg17, true",
        "POSTGRES, postgres:9.6, postgres:9.5, true",
        "MYSQL, mariadb:10.11, mariadb:11.4, false",
        "MYSQL, mariadb:11.4.2, mariadb:11, false",
        "MYSQL, mariadb:10.11, mariadb:10.6, true",
        "MYSQL, mysql:8.4.3, mysql:8.4.0, false",
        "MYSQL, mysql:8.0.40, mysql:8.0.36, false",
        "MYSQL, mysql:8.0.30, mysql:8.0.29, true",
        "MYSQL, mysql:8.4, mysql:8.0, true",
        "MYSQL, mysql:5.7, mariadb:10.11, false",
        "MYSQL, mysql:8.0, mariadb:11.4, true",
        "MONGODB, mongo:7.0.14, mongo:7.0.2, false",
        "MONGODB, mongo:8, mongo:7, true",
        "REDIS, redis:6.2, redis:6.0, false",
        "REDIS, redis:7.4-alpine, redis:7.2, true",
        "ELASTICSEARCH, elasticsearch:8.15.2, elasticsearch:8.15.1, true",
        "SQL_SERVER, mcr.microsoft.com/mssql/server:2022-latest, mcr.microsoft.com/mssql/server:2019-latest, true"
    })
    void knows_which_steps_break_the_files(Database database, String from, String to, boolean breaks) {
        DatabaseVersion files =
                DatabaseProduct.inTag(database, new ImageName(from)).orElseThrow();
        DatabaseVersion server =
                DatabaseProduct.inTag(database, new ImageName(to)).orElseThrow();

        assertThat(server.breaks(files)).isEqualTo(breaks);
    }

    @Test
    void reads_the_version_of_a_debian_package() {
        assertThat(DatabaseProduct.inImage(Database.MYSQL, Map.of("MARIADB_VERSION", "1:11.4.2+maria~ubu2404")))
                .map(DatabaseVersion::title)
                .contains("MariaDB 11.4.2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PG_VERSION            | 16                   | POSTGRES 16
            pgdata/PG_VERSION     | 9.6                  | POSTGRES 9.6
            18/docker/PG_VERSION  | 18                   | POSTGRES 18
            mariadb_upgrade_info  | 11.4.2-MariaDB       | MARIADB 11.4.2
            mysql_upgrade_info    | 10.6.1-MariaDB       | MARIADB 10.6.1
            mysql_upgrade_history | [{"version":"8.4.3"}] | MYSQL 8.4.3
            mysql.ibd             | pages                | MYSQL 8.0
            """)
    void finds_the_version_in_a_data_directory(String file, String content, String version) throws Exception {
        Files.createDirectories(directory.resolve(file).getParent());
        Files.writeString(directory.resolve(file), content);

        assertThat(search()).isEqualTo("=content files\n=version " + version + "\n");
    }

    @Test
    void a_new_file_system_is_empty() throws Exception {
        Files.createDirectory(directory.resolve("lost+found"));

        assertThat(search()).isEqualTo("=content empty\n");
    }

    private String search() throws IOException, InterruptedException {
        String script = Scripts.load(DataDirectory.class, "data-directory.sh");
        Process process = new ProcessBuilder("sh", "-c", script, "test", "bind", directory.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
