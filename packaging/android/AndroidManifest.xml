<?xml version="1.0" encoding="utf-8"?>
<!-- build.sh adds the version and the API levels. Meeting data must not enter Android's backups. -->
<manifest xmlns:android="http://schemas.android.com/apk/res/android" package="vn.phonghop.client">
	<uses-permission android:name="android.permission.INTERNET" />
	<uses-permission android:name="android.permission.ACCESS_NETWORK_STATE" />
	<uses-permission android:name="android.permission.CHANGE_WIFI_MULTICAST_STATE" />
	<uses-permission android:name="android.permission.WAKE_LOCK" />
	<uses-permission android:name="android.permission.POST_NOTIFICATIONS" />

	<application
		android:label="Phòng họp"
		android:icon="@mipmap/icon"
		android:allowBackup="false"
		android:usesCleartextTraffic="false">
		<activity
			android:name="org.golang.app.GoNativeActivity"
			android:configChanges="orientation|screenSize|smallestScreenSize|screenLayout|keyboard|keyboardHidden|navigation|uiMode|density"
			android:exported="true"
			android:launchMode="singleTask"
			android:theme="@android:style/Theme"
			android:windowSoftInputMode="adjustResize">
			<meta-data android:name="android.app.lib_name" android:value="phonghop" />
			<intent-filter>
				<action android:name="android.intent.action.MAIN" />
				<category android:name="android.intent.category.LAUNCHER" />
			</intent-filter>
		</activity>
	</application>
</manifest>
