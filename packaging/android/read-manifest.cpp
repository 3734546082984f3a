// Prints an APK's manifest as Android's package manager reads it: read-manifest FRAMEWORK.apk APP.apk
//
// Android looks attributes up by resource ID and assumes that they are sorted. "aapt dump" does not, so it also shows
// attributes that a device would miss.
#include <androidfw/AssetManager2.h>
#include <androidfw/AttributeResolution.h>
#include <utils/String8.h>

#include <cstdio>
#include <map>
#include <vector>

using namespace android;

// The IDs of android.R.attr.
static const std::map<uint32_t, const char *> attributes = {
    {0x01010000, "theme"},         {0x01010001, "label"},         {0x01010002, "icon"},
    {0x01010003, "name"},          {0x0101000f, "debuggable"},    {0x01010010, "exported"},
    {0x0101001d, "launchMode"},    {0x0101001f, "configChanges"}, {0x01010024, "value"},
    {0x0101020c, "minSdkVersion"}, {0x0101021b, "versionCode"},   {0x0101021c, "versionName"},
    {0x0101022b, "windowSoftInputMode"}, {0x01010270, "targetSdkVersion"}, {0x01010280, "allowBackup"},
    {0x010104ec, "usesCleartextTraffic"},
};

static void print_element(AssetManager2 &assets, ResXMLTree &xml) {
    std::vector<uint32_t> ids, values(attributes.size() * STYLE_NUM_ENTRIES), indices(attributes.size() + 1);
    for (auto &attribute : attributes) ids.push_back(attribute.first);
    RetrieveAttributes(&assets, &xml, ids.data(), ids.size(), values.data(), indices.data());
    size_t length;
    const char16_t *name = xml.getElementName(&length);
    printf("%s", String8(name, length).c_str());
    for (size_t i = 0; i < ids.size(); i++) {
        const uint32_t *value = &values[i * STYLE_NUM_ENTRIES];
        if (value[STYLE_TYPE] == Res_value::TYPE_NULL) continue;
        printf(" %s=", attributes.at(ids[i]));
        if (value[STYLE_TYPE] == Res_value::TYPE_STRING) {
            int cookie = value[STYLE_ASSET_COOKIE]; // -1 for the manifest's own strings, otherwise the APK's index plus 1
            const ResStringPool *strings = cookie < 0 ? &xml.getStrings() : assets.GetStringPoolForCookie(cookie - 1);
            printf("%s", strings->string8ObjectAt(value[STYLE_DATA]).c_str());
        } else if (value[STYLE_TYPE] == Res_value::TYPE_INT_BOOLEAN) {
            printf("%s", value[STYLE_DATA] ? "true" : "false");
        } else {
            printf(value[STYLE_TYPE] == Res_value::TYPE_INT_DEC ? "%u" : "%#x", value[STYLE_DATA]);
        }
    }
    printf("\n");
}

int main(int argc, char **argv) {
    if (argc != 3) return 2;
    auto framework = ApkAssets::Load(argv[1], true), app = ApkAssets::Load(argv[2]);
    if (!framework || !app) return 1;
    AssetManager2 assets;
    assets.SetApkAssets({framework.get(), app.get()});
    ResTable_config device = {};
    device.sdkVersion = 26;
    assets.SetConfiguration(device);
    auto manifest = app->Open("AndroidManifest.xml", Asset::ACCESS_BUFFER);
    ResXMLTree xml;
    if (!manifest || xml.setTo(manifest->getBuffer(true), manifest->getLength()) != NO_ERROR) return 1;
    for (int event; (event = xml.next()) != ResXMLTree::END_DOCUMENT;) {
        if (event == ResXMLTree::BAD_DOCUMENT) return 1;
        if (event == ResXMLTree::START_TAG) print_element(assets, xml);
    }
}
