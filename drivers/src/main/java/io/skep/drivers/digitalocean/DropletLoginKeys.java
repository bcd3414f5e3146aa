package io.skep.drivers.digitalocean;

import io.skep.drivers.support.ApiException;
import io.skep.plans.apply.Ownership;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.Digests;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Registers a topology's login key with the account, under the name of the topology's tag. DigitalOcean gives a Droplet
 * that is created without a registered key a root password, which it emails and which must be changed at first login.
 */
record DropletLoginKeys(DigitalOceanClient client) {

    static final String PATH = "/account/keys";

    /** Registers the key and returns its fingerprint, or empty if the token may not register keys. */
    Optional<String> register(Ownership owner, String publicKey) throws RemoteException, InterruptedException {
        String fingerprint = fingerprint(publicKey);
        try {
            client.findOrCreate(
                    () -> client.find(PATH + "/" + fingerprint),
                    () -> client.post(PATH, Map.of("name", DropletTags.of(owner), "public_key", publicKey)));
        } catch (ApiException e) {
            if (e.status() == 403) {
                return Optional.empty();
            }
            if (!e.reason().contains("already in use")) {
                throw e;
            }
        }
        return Optional.of(fingerprint);
    }

    /** Deletes the topology's keys. Finds them by name, because the key file may be lost. */
    void remove(Ownership owner) throws RemoteException, InterruptedException {
        String name = DropletTags.of(owner);
        try {
            for (JsonNode key : client.list(PATH, "ssh_keys")) {
                if (key.path("name").asString("").equals(name)) {
                    client.delete(PATH + "/" + key.path("id").asString(""));
                }
            }
        } catch (ApiException e) {
            if (e.status() != 403) {
                throw e;
            }
            client.channel()
                    .progress()
                    .accept("The token may not delete SSH keys. If the account has one named " + name + ", delete it.");
        }
    }

    /** Returns the MD5 fingerprint, by which DigitalOcean identifies a key. */
    static String fingerprint(String publicKey) {
        byte[] blob = Base64.getDecoder().decode(publicKey.split(" ", 3)[1]);
        return HexFormat.ofDelimiter(":").formatHex(Digests.of("MD5", blob));
    }
}
