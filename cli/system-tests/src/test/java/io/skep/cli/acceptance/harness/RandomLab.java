package io.skep.cli.acceptance.harness;

import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.scenarios.harness.TopologyShape;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;

/**
 * The lab of one random run: how a shape becomes lab hosts and services, and how the test reaches them without skep. Hosts
 * have fixed addresses, so a reboot or a replacement keeps them.
 */
public record RandomLab(long seed) implements TopologyShape.Platform {

    public static final String DISK = "1g";
    /** Every refresh inspects each image on each host, so the scenarios' ten tags share fewer images. */
    public static final int IMAGES = 3;

    public static final int WEB_PORT = 8080;
    public static final int DB_PORT = 5432;

    private static final String WEB = "mkdir /tmp/www && cat /page /run/secrets/token >/tmp/www/index.html;";

    /** Acknowledges a write with the name of its node and the length of the log, and only once it is in the volume. */
    private static final String DB =
            "mkdir -p /tmp/www/cgi-bin && cd /tmp/www && ln -s /data/log log && printf '%s\\\\n'"
                    + " '#!/bin/sh' 'echo $QUERY_STRING >>/data/log && echo && echo stored $NODE $(wc -l </data/log)' >cgi-bin/put"
                    + " && chmod +x cgi-bin/put &&";

    public String name() {
        return "random" + seed;
    }

    public Lab lab() {
        return new Lab(name());
    }

    public String container(String host) {
        return name() + "-" + host;
    }

    /** Returns the address at which the hosts see this machine. */
    public String gateway() {
        return network() + "1";
    }

    public String address(String host) {
        return network() + (10 + TopologyShape.NAMES.indexOf(host));
    }

    public String subnet() {
        return network() + "0/24";
    }

    private String network() {
        return "10.239." + Math.floorMod(seed, 256) + ".";
    }

    public boolean accepts(String host, int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address(host), port), 2000);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Runs a script on a host that may be down. */
    public Result attempt(String host, String script) throws InterruptedException {
        return new LocalCommand(Path.of("/"), "docker", "exec", container(host), "timeout", "90", "sh", "-ec", script)
                .run();
    }

    @Override
    public String header() {
        return """
            skep { name = "%s" }
            archive "img" {
              file  = "img.tar"
              build = ["sh", "%s/examples/images/make-image.sh", "img.tar",
                       join(",", [for tag in range(1, %d) : "img:${tag}"]), "busybox-static"]
            }
            """.formatted(name(), System.getProperty("skep.home"), IMAGES + 1);
    }

    /** Only one image has the current engine, so another memory limit stands in for another image: both replace the host. */
    @Override
    public String driver(String host, String image) {
        return """
            driver "lab" {
                system       = "debian:trixie"
                engine_suite = "sid"
                with_engine  = true
                disk         = "%s"
                memory       = "%dm"
                subnet       = "%s"
                address      = "%s"
              }""".formatted(DISK, 8192 + Math.floorMod(image.hashCode(), 1024), subnet(), address(host));
    }

    @Override
    public String engine(String version, String options) {
        return """
              preload = [archive.img.file]
              options = {
                features = { containerd-snapshotter = true }
                %s
              }
            """.formatted(options);
    }

    @Override
    public List<String> service(String name) {
        return List.of(
                "command = [\"sh\", \"-c\", \"%s exec httpd -f -p 80 -h /tmp/www\"]"
                        .formatted(name.equals("db") ? DB : WEB),
                "env = { NODE = \"{{.Node.Hostname}}\" }",
                "resolve_image = \"never\"",
                "endpoint_mode = \"dnsrr\"",
                "stop_grace_period = \"1s\"");
    }

    @Override
    public List<String> update() {
        return List.of("monitor = \"1s\"", "delay = \"1s\"");
    }
}
