package io.skep.cli.acceptance.services;

import io.skep.cli.acceptance.harness.Lab;

/**
 * Installs stub plugins for the engine of a lab host, under the names that the field samples use. They are written in
 * Perl, which every Debian system has.
 */
final class EnginePlugins {

    /**
     * A Perl loop that responds to every request on {@code $server} with {@code $answer}. The engine reads only the
     * fields that it expects from a response.
     */
    private static final String SERVER_LOOP = """
            while ($client = $server->accept) {
                $length = 0;
                while (<$client>) { last if /^\\r$/; $length = $1 if /^Content-Length: (\\d+)/i }
                read $client, $asked, $length;
                print $client "HTTP/1.0 200 OK\\r\\n\\r\\n", $answer;
                close $client;
            }
            """;

    private static final String SECRET_AND_LOG_PLUGINS_SCRIPT = """
            mkdir -p /etc/docker/plugins
            for name in vault alpha beta; do echo tcp://127.0.0.1:8999 > /etc/docker/plugins/$name.spec; done
            cat > /root/plugin <<'END'
            use IO::Socket::INET;
            $server = IO::Socket::INET->new(LocalAddr => "127.0.0.1:8999", Listen => 50) or die;
            $answer = '{"Implements": ["secretprovider", "LogDriver"], "Value": "eA=="}';
            SERVING
            END
            setsid -f perl /root/plugin > /dev/null 2>&1
            """;

    private static final String IPAM_PLUGINS_SCRIPT = """
            timeout 120 sh -c 'until systemctl start docker; do sleep 1; done' # a new host's systemd may not listen yet
            mkdir -p /root/pools/rootfs/usr && cd /root/pools
            cp -P /lib* rootfs
            cat > config.json <<'END'
            {"entrypoint": ["/usr/bin/perl", "/plugin"], "network": {"type": "host"},
             "interface": {"types": ["docker.ipamdriver/1.0"], "socket": "pools.sock"},
             "mounts": [{"source": "/usr", "destination": "/usr", "type": "bind", "options": ["rbind", "ro"]}]}
            END
            cat > plugin <<'END'
            use IO::Socket::UNIX;
            $server = IO::Socket::UNIX->new(Local => "/run/docker/plugins/pools.sock", Listen => 50) or die;
            $answer = '{"LocalDefaultAddressSpace": "local", "GlobalDefaultAddressSpace": "global",'
                . ' "PoolID": "only", "Pool": "10.99.TAG.0/24", "Address": "10.99.TAG.1/24"}';
            SERVING
            END
            for tag in 1 2; do
              sed s/TAG/$tag/g plugin > rootfs/plugin
              docker plugin create pools:$tag .
              docker plugin enable pools:$tag
            done
            """;

    private EnginePlugins() {}

    /**
     * Installs {@code vault}, {@code alpha} and {@code beta}. A swarm checks that a plugin exists before it uses it as
     * a secret or log driver.
     */
    static void installSecretAndLogPlugins(Lab lab, String host) throws InterruptedException {
        lab.exec(host, "sh", "-ec", SECRET_AND_LOG_PLUGINS_SCRIPT.replace("SERVING", SERVER_LOOP));
    }

    /**
     * Installs the IPAM plugins {@code pools:1} and {@code pools:2}, which assign 10.99.1.0/24 and 10.99.2.0/24. A
     * swarm accepts only managed plugins for IPAM, so the host must already have an engine.
     */
    static void installIpamPlugins(Lab lab, String host) throws InterruptedException {
        lab.exec(host, "sh", "-ec", IPAM_PLUGINS_SCRIPT.replace("SERVING", SERVER_LOOP));
    }
}
