package io.skep.cli.acceptance.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.BackupStorage;
import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.HttpTraffic;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.cli.scenarios.status.PrintedWayOut;
import io.skep.plans.testing.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Loses the server of a PostgreSQL that is behind a site, does what {@code skep status} says, and lets the server
 * return (guarantees 24 and 25). The hosts are three {@code generic} managers with firewalls.
 */
@Tag("slow")
@Tag("recovery")
class LostServerTest {

    private static final String NETWORK = "10.213.85.";
    private static final List<String> HOSTS = List.of("alpha", "bravo", "charlie");
    private static final String SECRET = "hunter-2";

    private static final String SERVERS = """
            skep { name = "lost-servers" }
            host "s" {
              for_each = { alpha = 11, bravo = 12, charlie = 13 }
              driver "lab" {
                system      = "debian:trixie"
                with_engine = true
                subnet      = "10.213.85.0/24"
                address     = "10.213.85.${each.value}"
              }
            }
            """;

    /** The site's page lists the rows. The image's name keeps the engines from asking Docker Hub for it. */
    private static final String SHOP = """
            skep { name = "lost-server" }
            variable "password" { sensitive = true }
            archive "shop" {
              file  = "images/shop.tar"
              build = ["sh", "-c", <<-END
                version=$(apt-cache depends postgresql | sed -n 's/.*postgresql-\\([0-9][0-9]*\\)$/\\1/p' | head -n 1)
                WITHOUT='llvm|libz3' sh ../images/make-image.sh images/shop.tar localhost/shop:1 \\
                  postgresql-$version,postgresql-client-$version,caddy,busybox-static,tzdata
              END
              ]
            }
            network "back" {}
            volume "db" {
              host = host.bravo
              backup {
                repository  = "s3:http://10.213.85.1:18333/backups/db"
                password    = var.password
                environment = { AWS_ACCESS_KEY_ID = "id", AWS_SECRET_ACCESS_KEY = var.password }
                schedule    = "0 3 29 2 *"
                keep        = { last = 1 }
                stop        = true
              }
            }
            service "db" {
              image         = "localhost/shop:1"
              resolve_image = "never"
              user          = "65534"
              stop_signal   = "SIGINT"
              endpoint_mode = "dnsrr"
              networks      = [network.back]
              args = ["sh", "-c", <<-END
                export PATH=$PATH:$(echo /usr/lib/postgresql/*/bin) PGDATA=/tmp/pg
                [ -e $PGDATA ] || { initdb --no-locale -A trust && echo 'host all all all trust' >> $PGDATA/pg_hba.conf; }
                exec postgres -h '*' -k /tmp -c jit=off
              END
              ]
              mount {
                source = volume.db.name
                target = "/tmp"
              }
            }
            service "web" {
              image             = "localhost/shop:1"
              resolve_image     = "never"
              endpoint_mode     = "dnsrr"
              stop_grace_period = "1s"
              networks          = [network.back]
              args = ["sh", "-ec", <<-END
                mkdir -p /www/cgi-bin && cd /www
                cat > cgi-bin/index.cgi <<'PAGE'
                #!/bin/sh
                printf 'Content-Type: text/plain\\r\\n\\r\\n'
                PGCONNECT_TIMEOUT=2 /usr/lib/postgresql/*/bin/psql -h db -U nobody -At postgres -c 'select id from orders order by id' 2>&1
                PAGE
                chmod +x cgi-bin/index.cgi
                exec httpd -f -p 8080
              END
              ]
            }
            module "caddy" {
              source        = "skep/caddy"
              host          = host.alpha
              sites         = { "http://shop.test" = { service = service.web, port = 8080 } }
              image         = "localhost/shop:1"
              resolve_image = "never"
            }
            """;

    /** Drops all traffic but that to the repository, which the old backup timer then still reaches. */
    private static final String CUT_OFF = """
            nft -f - <<END
            table inet cut {
              chain in { type filter hook prerouting priority -400; iifname "eth0" tcp sport != 18333 drop; iifname "eth0" meta l4proto != tcp drop; }
            }
            END
            """;

    private static final String PSQL = "/usr/lib/postgresql/*/bin/psql -h /tmp -At -v ON_ERROR_STOP=1 postgres";
    private static final String DATABASE_TASKS = "docker ps -qf label=com.docker.swarm.service.name=db";

    @TempDir
    private Path root;

    private final Lab lab = new Lab("lost-servers");
    private Optional<Process> storage = Optional.empty();
    private Skep skep;

    @BeforeEach
    void createCluster() throws Exception {
        Example servers = Example.fromText(SERVERS, lab.topology(), root.resolve("servers"));
        servers.skep().succeed("apply", "-auto-approve");
        storage = Optional.of(BackupStorage.start(root, NETWORK + "1", SECRET));
        String hosts =
                HOSTS.stream().map(host -> hostBlock(host, servers.directory())).collect(Collectors.joining());
        skep = Example.fromText(hosts + SHOP, "lost-server", root.resolve("cluster"))
                .skep(Map.of("SKEP_VAR_password", SECRET));
        succeed("apply", "-auto-approve");
        sql("bravo", "create table if not exists orders (id int primary key)");
    }

    private static String hostBlock(String host, Path servers) {
        return """
                host "%1$s" {
                  driver "generic" {
                    address     = "%2$s"
                    user        = "root"
                    key         = "%3$s/.skep/keys/lab_ed25519"
                    known_hosts = "%3$s/.skep/known_hosts"
                  }
                  engine { preload = [archive.shop.file] }
                  swarm { role = "manager" }
                  firewall {
                    allow { ports = ["80", "443"] }
                  }
                }
                """.formatted(host, addressOf(host), servers);
    }

    @AfterEach
    void removeCluster() throws InterruptedException {
        storage.ifPresent(Process::destroyForcibly);
        lab.removeAll();
    }

    @Test
    void the_site_returns_by_following_status_after_its_databases_server_dies_and_after_one_is_cut_off()
            throws Exception {
        insert("bravo", 1);
        insert("bravo", 2);
        succeed("volume", "backup", "db");
        insert("bravo", 3);
        awaitSite("1", "2", "3");

        lab.docker("kill", container("bravo"));
        String second = goOnWithout("bravo");
        awaitSite("1", "2");
        insert(second, 4);

        lab.docker("start", container("bravo"));
        takeBack("bravo", List.of("1", "2", "4"), List.of("1", "2", "3"));

        succeed("volume", "backup", "db");
        insert(second, 5);
        shell(second, CUT_OFF);
        String third = goOnWithout(second);
        awaitSite("1", "2", "4");
        insert(third, 6);
        insert(second, 7);
        assertOldTimerDoesNoHarm(second);

        shell(second, "nft delete table inet cut");
        takeBack(second, List.of("1", "2", "4", "6"), List.of("1", "2", "4", "5", "7"));
    }

    /** Makes the edit and runs the command that {@code status} prints. Returns the database's new host. */
    private String goOnWithout(String host) throws Exception {
        String status = Await.that("the managers have noticed that " + host + " is down")
                .until(() -> skep.run("status").text(), text -> text.contains("Service db is down"));
        System.out.println(status);
        assertThat(status)
                .containsOnlyOnce("Error: ")
                .contains("Error: " + host + ": the host is unreachable", "Site shop.test is down")
                .containsPattern("Its last good backup is snapshot \\w{8} of \\S+ which is .* old");
        String snapshot = find("Its last good backup is snapshot (\\w+)", status);

        PrintedWayOut wayOut = new PrintedWayOut(status);
        wayOut.edit(skep.directory());
        assertThat(succeed(wayOut.command())).contains(snapshot);
        return find("(?m)^db +(\\w+) +active", succeed("volume", "list"));
    }

    /** The cut-off host still runs its database and its timer, whose {@code keep} allows only one snapshot. */
    private void assertOldTimerDoesNoHarm(String host) throws Exception {
        List<String> before = goodSnapshots();
        System.out.println(shell(host, "sh /etc/skep/timers/volume-db.backup now 2>&1 || :"));
        assertThat(goodSnapshots()).isNotEmpty().isEqualTo(before);
    }

    private List<String> goodSnapshots() throws Exception {
        return succeed("volume", "snapshots", "db")
                .lines()
                .filter(line -> line.matches("\\w{8} .* good.*"))
                .map(line -> line.substring(0, 8))
                .toList();
    }

    /** Checks that one apply takes a returned host back, and that its rows can be read but are not served. */
    private void takeBack(String host, List<String> served, List<String> stranded) throws Exception {
        List<List<String>> pages = new ArrayList<>();
        // After a long cut, the engines pause for up to two minutes between their attempts to connect.
        Await.that(host + " is ready again, and has stopped the old database")
                .within(Duration.ofMinutes(6))
                .untilAsserted(() -> {
                    pages.add(page());
                    assertThat(lab.nodes("alpha").get(host)).matches("Ready \\w+ (Reachable|Leader)");
                    assertThat(shell(host, DATABASE_TASKS)).isEmpty();
                });
        assertThat(pages).as("the site, while %s returned", host).doesNotContain(stranded);
        assertThat(succeed("status")).containsIgnoringCase("stranded");

        succeed("apply", "-auto-approve");

        succeed("plan", "-detailed-exitcode");
        assertThat(lab.nodes("alpha").values()).hasSize(3).allMatch(node -> node.startsWith("Ready Active "));
        assertThat(shell(host, DATABASE_TASKS)).isEmpty();
        for (int request = 0; request < 10; request++) {
            assertThat(page()).isEqualTo(served);
        }
        String copy = find("(db\\.old-\\S+) +" + host, succeed("volume", "list"));
        assertThat(rowsIn(host, copy)).isEqualTo(stranded);
        succeed("volume", "erase", copy, "-auto-approve");
        assertThat(succeed("status")).contains("All is well.");
    }

    /** Starts a database on an old copy, outside the swarm and its networks, as the manual says. */
    private List<String> rowsIn(String host, String copy) throws InterruptedException {
        shell(
                host,
                "docker run -d --name old-db --network none -u 65534 -v " + copy + ":/tmp localhost/shop:1"
                        + " sh -c 'exec /usr/lib/postgresql/*/bin/postgres -D /tmp/pg -k /tmp -c jit=off'");
        List<String> rows = query(host, "old-db", "select id from orders order by id");
        shell(host, "docker rm -f old-db");
        return rows;
    }

    private void insert(String host, int id) throws InterruptedException {
        sql(host, "insert into orders values (" + id + ")");
    }

    private void sql(String host, String statement) throws InterruptedException {
        query(host, "$(" + DATABASE_TASKS + ")", statement);
    }

    private List<String> query(String host, String container, String statement) throws InterruptedException {
        String client = "docker exec -i " + container + " sh -c '" + PSQL + "'";
        Await.that("the database on " + host + " accepts connections")
                .until(() -> shell(host, "echo 'select 1' | " + client + " 2>&1 || :"), List.of("1")::equals);
        return shell(host, "echo '" + statement + "' | " + client);
    }

    private void awaitSite(String... rows) throws InterruptedException {
        Await.that("the site lists the rows " + List.of(rows)).until(this::page, List.of(rows)::equals);
    }

    private List<String> page() throws InterruptedException {
        return HttpTraffic.get("http://" + addressOf("alpha") + "/", "--header", "Host: shop.test");
    }

    private String succeed(String... arguments) throws IOException, InterruptedException {
        Result result = skep.start(arguments).follow(Duration.ofMinutes(20));
        assertThat(result.exitCode()).as(result.text()).isZero();
        assertThat(result.text()).doesNotContain(SECRET);
        return result.text();
    }

    private static String find(String pattern, String text) {
        Matcher found = Pattern.compile(pattern).matcher(text);
        assertThat(found.find()).as("%s in:%n%s", pattern, text).isTrue();
        return found.group(1);
    }

    private List<String> shell(String host, String script) throws InterruptedException {
        return lab.exec(host, "sh", "-ec", script);
    }

    private String container(String host) {
        return lab.topology() + "-" + host;
    }

    private static String addressOf(String host) {
        return NETWORK + (11 + HOSTS.indexOf(host));
    }
}
