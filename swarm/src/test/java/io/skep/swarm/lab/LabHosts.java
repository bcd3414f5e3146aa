package io.skep.swarm.lab;

import com.github.dockerjava.api.exception.NotFoundException;
import io.skep.plans.testing.Await;
import io.skep.plans.testing.NewestEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.utility.MountableFile;

/** A set of container hosts, each with the newest engine and two small images. */
record LabHosts(String prefix, String image, SortedMap<String, DockerHost> hosts) {

    private static final String WAIT_FOR_BOOT =
            "timeout 60 sh -c 'until systemctl is-system-running --wait 2>/dev/null | grep -Eq \"running|degraded\"; do sleep 0.2; done'";

    /** An engine tries to pull a task's image before it uses its own copy. */
    private static final String HIDE_DOCKER_HUB = "echo 127.0.0.1 registry-1.docker.io >> /etc/hosts";

    private static final String ARCHIVE = "/root/busybox.tar";

    /** Builds a root file system that contains only the packaged busybox, so that no registry is needed. */
    private static final String BUILD_ARCHIVE =
            "cd $(mktemp -d) && mkdir -p bin etc tmp && cp /bin/busybox bin/ && for a in sh sleep ping httpd nc;"
                    + " do ln -s busybox bin/$a; done && tar -cf " + ARCHIVE + " .";

    static LabHosts start(String prefix, List<String> names) throws IOException, InterruptedException {
        LabHosts lab = new LabHosts(prefix, prefix + "-engine:latest", new TreeMap<>());
        try {
            lab.install();
            for (String name : names) {
                lab.hosts.put(name, DockerHost.start(lab.image, prefix + "-" + name));
            }
            Path archive = Files.createTempFile("skep-busybox", ".tar");
            lab.hosts.firstEntry().getValue().shOrFail(BUILD_ARCHIVE);
            lab.hosts.firstEntry().getValue().container().copyFileFromContainer(ARCHIVE, archive.toString());
            for (DockerHost host : lab.hosts.values()) {
                host.shOrFail(HIDE_DOCKER_HUB);
                host.sh(WAIT_FOR_BOOT);
                Await.that("the engine on " + host.name() + " runs")
                        .untilAsserted(() -> host.shOrFail("docker version"));
                host.container().copyFileToContainer(MountableFile.forHostPath(archive), ARCHIVE);
                host.shOrFail("docker import " + ARCHIVE + " busybox:1 && docker tag busybox:1 busybox:2");
            }
            Files.delete(archive);
            return lab;
        } catch (IOException | InterruptedException | RuntimeException | AssertionError e) {
            lab.stop();
            throw e;
        }
    }

    void stop() {
        hosts.values().forEach(DockerHost::remove);
        try {
            DockerClientFactory.lazyClient()
                    .removeImageCmd(image)
                    .withForce(true)
                    .exec();
        } catch (NotFoundException e) {
            System.out.println("image " + image + " does not exist, so there is nothing to remove");
        }
    }

    /** Installs the engine once and commits the result as an image, because these tests do not cover installation. */
    private void install() throws IOException, InterruptedException {
        DockerHost host = DockerHost.start(NewestEngine.image(), prefix + "-install");
        try {
            host.shOrFail("export DEBIAN_FRONTEND=noninteractive; " + WAIT_FOR_BOOT + "; apt-get update -qq"
                    + " && apt-get install -yqq --no-install-recommends docker.io docker-cli busybox-static && systemctl stop docker docker.socket"
                    + " && rm -f /etc/docker/key.json");
            String[] repositoryAndTag = image.split(":", 2);
            DockerClientFactory.lazyClient()
                    .commitCmd(host.container().getContainerId())
                    .withRepository(repositoryAndTag[0])
                    .withTag(repositoryAndTag[1])
                    .exec();
        } finally {
            host.remove();
        }
    }
}
