<?xml version="1.0" encoding="utf-8"?>
<!-- The paths of server/internal/web/webclient/page/icon.svg, inside the 66 dp circle that every launcher shows. -->
<vector xmlns:android="http://schemas.android.com/apk/res/android"
	android:width="108dp" android:height="108dp" android:viewportWidth="768" android:viewportHeight="768">
	<group android:translateX="130" android:translateY="116">
		<path android:fillColor="#f7f5f0" android:pathData="M150 104h150l82 82v222a24 24 0 0 1-24 24H150a24 24 0 0 1-24-24V128a24 24 0 0 1 24-24z" />
		<path android:fillColor="#b9d3e4" android:pathData="M300 104v58a24 24 0 0 0 24 24h58z" />
		<path android:strokeColor="#0b5a8f" android:strokeWidth="22" android:strokeLineCap="round" android:pathData="M178 250h156M178 302h156M178 354h96" />
	</group>
</vector>
