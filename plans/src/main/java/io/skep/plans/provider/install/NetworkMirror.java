package io.skep.plans.provider.install;

import io.skep.plans.provider.install.RegistryClient.Answer;
import io.skep.plans.provider.install.RegistryClient.Link;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** A server with Terraform's provider network mirror protocol, which has checksums but no signatures. */
record NetworkMirror(RegistryClient client, Link base, ProviderSource source) implements PackageOrigin {

    static final String VARIABLE = "SKEP_PLUGIN_MIRROR";

    @Override
    public List<ProviderVersion> versions() throws IOException {
        List<Answer> indexes = documents("index.json");
        if (indexes.isEmpty()) {
            throw noProvider(source);
        }
        return indexes.stream()
                .flatMap(index -> index.json().path("versions").propertyNames().stream())
                .flatMap(version -> ProviderVersion.parse(version).stream())
                .toList();
    }

    @Override
    public Offer offer(ProviderRelease release) throws IOException {
        List<String> platforms = new ArrayList<>();
        for (Answer answer : documents(release.version() + ".json")) {
            JsonNode archive = answer.json().path("archives").path(ProviderRelease.PLATFORM);
            if (archive.path("url").isString()) {
                return new Offer(
                        answer.link().follow(archive.path("url").asString()),
                        archive.path("hashes")
                                .valueStream()
                                .map(hash -> hash.asString(""))
                                .toList(),
                        List.of(),
                        Optional.empty());
            }
            platforms.addAll(answer.json().path("archives").propertyNames());
        }
        throw noPackage(release, platforms);
    }

    /** Terraform and OpenTofu each fill a mirror under their own registry's name. */
    private List<Answer> documents(String name) throws IOException {
        List<Answer> documents = new ArrayList<>();
        for (String address : source.addresses()) {
            client.json(base.follow("./" + address + "/" + name)).ifPresent(documents::add);
        }
        return documents;
    }

    @Override
    public String toString() {
        return "the mirror " + base;
    }
}
