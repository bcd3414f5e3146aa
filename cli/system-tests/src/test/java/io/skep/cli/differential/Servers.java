package io.skep.cli.differential;

import io.skep.plans.backends.remote.PostgresServer;
import io.skep.plans.backends.remote.TestProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the providers of one tool manage: files, two zones in BIND, a PostgreSQL server and a REST API, all on loopback. */
final class Servers {
    private static final List<String> ZONES = List.of("example.test.", "internal.test.");
    private static final String TSIG_SECRET = "c2VjcmV0IG9mIHRoZSBkaWZmZXJlbnRpYWwgdGVzdCE=";

    private final Path directory;
    private final Path files;
    private final int dnsPort = TestProcesses.freePort();
    private final RestServer rest = new RestServer();
    private final PostgresServer postgres;
    private final Process named;

    Servers(Path directory, Path files) throws IOException, InterruptedException {
        this.directory = Files.createDirectories(directory);
        this.files = Files.createDirectories(files);
        StringBuilder settings = new StringBuilder("""
                options {
                  directory "%s"; listen-on port %d { 127.0.0.1; }; listen-on-v6 { none; }; allow-transfer { any; };
                  recursion no; notify no; dnssec-validation no; pid-file none; session-keyfile none;
                };
                controls { };
                """.formatted(directory, dnsPort));
        for (String zone : ZONES) {
            Files.writeString(
                    directory.resolve(zone + "zone"),
                    "@ 60 SOA ns.elsewhere.test. root 1 60 60 60 60\n@ 60 NS ns.elsewhere.test.\n");
            settings.append("""
                    key "%1$s" { algorithm hmac-sha256; secret "%2$s"; };
                    zone "%1$s" { type primary; file "%1$szone"; allow-update { key "%1$s"; }; };
                    """.formatted(zone, TSIG_SECRET));
        }
        Path file = Files.writeString(directory.resolve("named.conf"), settings);
        named = new ProcessBuilder("named", "-g", "-n", "1", "-c", file.toString())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("named.log").toFile())
                .start();
        TestProcesses.awaitListening(dnsPort, named);
        postgres = PostgresServer.start();
    }

    /** Returns the variables from which the provider blocks take their settings. */
    Map<String, String> variables() {
        return Map.of(
                "dns_port", Integer.toString(dnsPort),
                "postgres_port", Integer.toString(postgres.port()),
                "rest_port", Integer.toString(rest.port()),
                "tsig_secret", TSIG_SECRET,
                "postgres_password", PostgresServer.PASSWORD);
    }

    /** Returns a line for each thing that exists. */
    List<String> describe() throws IOException, InterruptedException {
        List<String> lines = new ArrayList<>(rest.describe());
        for (Path file : files()) {
            lines.add(file.getFileName() + " "
                    + Files.getPosixFilePermissions(file).size() + " " + Files.readString(file));
        }
        for (String zone : ZONES) {
            records(zone).forEach(record -> lines.add(String.join(" ", record)));
        }
        lines.addAll(sql("""
                SELECT rolname, rolconnlimit, rolcanlogin, rolconfig, pg_has_role(oid, 'pg_monitor', 'member') FROM pg_roles WHERE rolname ~ '^t_';
                SELECT datname, datdba::regrole, datconnlimit, datcollate FROM pg_database WHERE datname ~ '^t_';
                SELECT nspname, nspowner::regrole, nspacl FROM pg_namespace WHERE nspname ~ '^t_';
                SELECT oid::regprocedure, prosrc FROM pg_proc WHERE proname ~ '^t_';
                """).lines().toList());
        return lines;
    }

    /** Returns which password of the role with a write-only password the server accepts. */
    List<String> writeOnlyPasswords() throws IOException, InterruptedException {
        List<String> accepted = new ArrayList<>();
        for (String password : List.of("first write-only", "second write-only", "third write-only")) {
            Process login = new ProcessBuilder(psql("t_write_only", password, "-c", "")).start();
            if (login.waitFor() == 0) {
                accepted.add(password);
            }
        }
        return accepted;
    }

    /** Changes everything behind the tool's back. */
    void alter() throws IOException, InterruptedException {
        rest.alter();
        for (Path file : files()) {
            Files.writeString(file, "altered");
        }
        Map<String, String> data = Map.of(
                "A",
                "192.0.2.99",
                "AAAA",
                "2001:db8::99",
                "TXT",
                "altered",
                "MX",
                "99 altered.elsewhere.test.",
                "SRV",
                "9 9 9 altered.elsewhere.test.",
                "CNAME",
                "altered.elsewhere.test.",
                "PTR",
                "altered.elsewhere.test.");
        updateRecords(record -> (record.get(3).equals("PTR") ? "update delete " + record.getFirst() + "\n" : "")
                + "update add " + String.join(" ", record.subList(0, 4)) + " " + data.get(record.get(3)));
        sql("""
                SELECT format('ALTER ROLE %I CONNECTION LIMIT 99', rolname) FROM pg_roles WHERE rolname ~ '^t_' \\gexec
                SELECT format('ALTER DATABASE %I CONNECTION LIMIT 99', datname) FROM pg_database WHERE datname ~ '^t_' \\gexec
                REVOKE CREATE ON SCHEMA t_reports FROM t_viewer;
                REVOKE pg_monitor FROM t_member;
                ALTER FUNCTION t_add STRICT;
                """);
    }

    /** Deletes everything behind the tool's back but the REST objects, whose provider fails in both tools once one is gone. */
    void erase() throws IOException, InterruptedException {
        for (Path file : files()) {
            Files.delete(file);
        }
        updateRecords(record -> "update delete " + record.getFirst());
        sql("""
                SELECT format('DROP DATABASE %I WITH (FORCE)', datname) FROM pg_database WHERE datname ~ '^t_' \\gexec
                SELECT format('DROP SCHEMA %I', nspname) FROM pg_namespace WHERE nspname ~ '^t_' \\gexec
                SELECT format('DROP ROLE %I', rolname) FROM pg_roles WHERE rolname ~ '^t_' \\gexec
                DROP FUNCTION t_add;
                """);
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> found = Files.list(files)) {
            return found.toList();
        }
    }

    /** Returns the records below a zone's apex, each as its name, TTL, class, type and data. */
    private List<List<String>> records(String zone) throws IOException, InterruptedException {
        return TestProcesses.run(List.of(
                        "dig", "@127.0.0.1", "-p", Integer.toString(dnsPort), "+noall", "+answer", zone, "AXFR"))
                .lines()
                .map(line -> List.of(line.split("\\s+", 5)))
                .filter(record -> !record.getFirst().equals(zone))
                .toList();
    }

    private void updateRecords(Function<List<String>, String> command) throws IOException, InterruptedException {
        for (String zone : ZONES) {
            String script = "server 127.0.0.1 %d\nkey hmac-sha256:%s %s\nzone %s\n%s\nsend\n"
                    .formatted(
                            dnsPort,
                            zone,
                            TSIG_SECRET,
                            zone,
                            records(zone).stream().map(command).collect(Collectors.joining("\n")));
            TestProcesses.run(List.of(
                    "nsupdate",
                    "-v",
                    Files.writeString(directory.resolve("update"), script).toString()));
        }
    }

    private String sql(String script) throws IOException, InterruptedException {
        Path file = Files.writeString(directory.resolve("script.sql"), script);
        return TestProcesses.run(psql("bee", PostgresServer.PASSWORD, "-f", file.toString()));
    }

    private List<String> psql(String user, String password, String option, String value) {
        String connection = "host=127.0.0.1 port=%d dbname=postgres user=%s password='%s'"
                .formatted(postgres.port(), user, password);
        return List.of("psql", "-XAtw", "-v", "ON_ERROR_STOP=1", option, value, connection);
    }

    void stop() throws IOException, InterruptedException {
        rest.close();
        TestProcesses.stop(named);
        postgres.stop();
    }
}
